/** One case on its site, from the first start to the verdict. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Complaint, type Verdict } from "../cases/kind.ts";
import type { Transcript } from "../cases/transcript.ts";
import { Etcd } from "./etcd.ts";
import { changedIn, Judge } from "./judge.ts";
import { describeCase, type LayoutCase, type Operation } from "./layout.ts";
import { Operator } from "./operator.ts";
import { setUp } from "./set-up.ts";
import type { Site } from "./site.ts";

interface Scene {
  readonly site: Site;
  readonly etcd: Etcd;
  readonly judge: Judge;
  readonly operator: Operator;
}

async function changeMembers({ site, etcd, operator }: Scene): Promise<void> {
  site.writeClusterFile();
  etcd.forgetExport();
  await operator.finish(await operator.run(["up"]));
  const urls = (await etcd.clientUrls()).join();
  if (urls !== site.memberUrls.toSorted().join()) throw new Complaint(`the members are at ${urls}`);
}

const perform: Readonly<Record<Operation, (scene: Scene) => Promise<void>>> = {
  async move(scene) {
    scene.site.members = ["h4", "h2", "h3"];
    await changeMembers(scene);
  },
  async ports(scene) {
    scene.site.ports = { client: 2479, peer: 2480 };
    await changeMembers(scene);
  },
  async renew({ judge, operator }) {
    const before = await judge.certificates();
    await operator.finish(await operator.run(["certs", "renew", "--force"]));
    const renewed = changedIn(before, await judge.certificates());
    const left = Object.keys(before).filter((name) => !renewed.includes(name));
    if (left.length > 0) throw new Complaint(`the old certificate is still used by ${left.join(", ")}`);
  },
  async "rotate-ca"({ etcd, operator }) {
    const old = await etcd.authorities();
    await operator.finish(await operator.run(["certs", "rotate-ca"]));
    etcd.forgetExport();
    if ((await etcd.authorities()).includes(old.trim())) throw new Complaint("the old CA is still trusted");
  },
  async restore({ site, judge, operator }) {
    const began = Date.now();
    await operator.run(["backup"]);
    const later = await judge.write(site.apiServers[0]!);
    const answer = await operator.run(["restore"]);
    judge.noteRestore(began);
    await judge.objects(later);
    await operator.finish(answer);
  },
};

/** A complaint says in which part of the case it has come up. */
async function during(part: string, work: () => Promise<unknown>): Promise<void> {
  await work().catch((error: unknown) => {
    throw error instanceof Complaint ? new Complaint(`${part}: ${error.message}`) : error;
  });
}

async function play(scene: Scene, { layout, operations }: LayoutCase): Promise<void> {
  const { site, judge, operator } = scene;
  await during("listing the clients", async () => {
    if (site.clients.every((client) => client.layout.form === "delivered")) return;
    site.writeClusterFile();
    const answer = await operator.run(["up"]);
    if (layout.edits === "early") await operator.finish(answer);
  });
  for (const operation of operations) await during(operation, () => perform[operation](scene));
  await during("at the end", async () => {
    await judge.objects();
    await judge.ownersFiles();
    await judge.balancers();
  });
  await during("after systemctl restart", () => judge.survivesRestart());
}

async function keepEvidence(site: Site, { directory }: Transcript): Promise<void> {
  for (const { name, host, program, definition } of site.clients) {
    const script = `pgrep --list-full ${program}; tail -n +1 ${Object.keys(definition.files).join(" ")}
      tail -n +1 /etc/kubernetes/etcd/*.env /etc/flannel/etcd/*.env; journalctl --unit=${program} --lines=200
      journalctl _PID=1 --lines=100`;
    const printed = await host.exec(script).then(({ stdout }) => stdout, String);
    writeFileSync(join(directory, `${name.replaceAll(" ", "-")}.txt`), printed);
  }
}

export async function runCase(site: Site, one: LayoutCase, transcript: Transcript, release?: string): Promise<Verdict> {
  transcript.note(describeCase(one));
  let acts: readonly string[] = [];
  try {
    const etcd = new Etcd(site, transcript);
    const judge = new Judge(site, etcd, await setUp(site, etcd, transcript));
    await judge.begin().catch((error: unknown) => {
      throw new Error(`the layout does not start: ${String(error)}`);
    });
    const operator = new Operator(site, judge, transcript, release?.startsWith("f9c5b456") === true);
    acts = operator.acts;
    await play({ site, etcd, judge, operator }, one);
    transcript.note("passed");
    return { outcome: "passed", acts };
  } catch (error) {
    const { message, stack = message } = error as Error;
    transcript.note(error instanceof Complaint ? `failed: ${message}` : stack);
    await keepEvidence(site, transcript);
    return { outcome: error instanceof Complaint ? "failed" : "error", complaint: message, acts };
  }
}
