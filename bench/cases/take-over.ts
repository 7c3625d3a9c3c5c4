/** The commands that take over a running cluster. Nothing by hand does the same. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { installClients } from "../../scripts/test-clients.mjs";
import { bitnamiImage, BitnamiPlace, loadImage } from "../../test/lab/bitnami-shape.ts";
import { buildByTutorial, tutorialCertificates } from "../../test/lab/by-hand.ts";
import { createPodsLab } from "../../test/harness/drivers/pods.ts";
import type { Timed } from "../../test/lab/execute.ts";
import { etcdImage } from "../../test/lab/images.ts";
import { Operator } from "../../test/lab/operator.ts";
import { said } from "../../test/support/ended.ts";
import type { Case } from "../cases.ts";
import { version } from "../local-cluster.ts";
import { repeat, type Figure } from "../measure.ts";
import { operatorOf, up, withLab } from "./hosts.ts";

function tookOf(ended: Timed): number {
  if (ended.code !== 0) throw new Error(said(ended));
  return ended.took;
}

async function timesOf(command: string, runs: number, time: () => Promise<number>): Promise<Figure> {
  const ours = await repeat(runs, time);
  const what = `\`quorate ${command}\` for three members, whole process`;
  return { name: command.replace(" ", "-"), kind: "time", limit: Infinity, ours, anchor: [], what };
}

const adoptTutorial = (): Promise<number> =>
  withLab(async (lab) => {
    const operator = await Operator.of(lab);
    await rm(operator.file);
    const addresses = lab.hosts.map(({ address }) => address);
    await buildByTutorial(lab, await tutorialCertificates(operator.folder, addresses), version);
    const files = ["--cacert=ca.pem", "--cert=etcd.pem", "--key=etcd-key.pem"];
    return tookOf(await operator.quorate(["adopt", `root@${addresses[0]}`, ...files, "--yes"]));
  });

const rebuildRecords = (): Promise<number> =>
  withLab(async (lab) => {
    const operator = await operatorOf(lab);
    await up(operator);
    await rm(join(operator.folder, ".quorate"), { recursive: true });
    return tookOf(await operator.quorate(["state", "rebuild", "--yes"]));
  });

async function migrateBitnami(): Promise<number> {
  const site = await createPodsLab();
  try {
    const official = etcdImage(version);
    await Promise.all([bitnamiImage(version), official].map((image) => loadImage(site, image)));
    const place = new BitnamiPlace(site, "shop", { version }, "10.96.0.50");
    await place.create();
    const words = ["migrate", ...place.words, "--image", official.name, "--yes", "--name=etcd"];
    return tookOf(await place.quorate(words));
  } finally {
    await site.destroy();
  }
}

export const adopt: Case = {
  name: "adopt",
  title: "the tutorial's three hosts are adopted, and lost records are rebuilt",
  needsLab: true,
  runs: 3,
  measure: async (runs) => [
    await timesOf("adopt", runs, adoptTutorial),
    await timesOf("state rebuild", runs, rebuildRecords),
  ],
};

export const migrate: Case = {
  name: "migrate",
  title: "three pods leave Bitnami's image",
  needsLab: true,
  provide: installClients,
  runs: 1,
  measure: async (runs) => [await timesOf("migrate", runs, migrateBitnami)],
};
