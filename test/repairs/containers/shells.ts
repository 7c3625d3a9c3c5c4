/** The operator works on Docker's host, or on a machine with kubectl. An etcd on PATH stands in for a download. */
import { mkdtempSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { PodsLab } from "../../harness/drivers/pods.ts";
import type { LabHost } from "../../lab/host.ts";
import { quoted } from "../../harness/drivers/containers.ts";
import { clients } from "../../recovery/real-clients.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { plainOutput } from "../../support/plain-output.ts";
import type { Shell } from "../site.ts";

/** Docker's host has the judged build here, and a directory for each version of etcd. */
export const buildOnHost = "/opt/judged";

const withOnly = (variables: object): string[] => [
  "env",
  "-i",
  ...Object.entries({ ...plainOutput, QUORATE_FIND: "off", ...variables }).map((pair) => pair.join("=")),
];

export function shellWithDocker(host: LabHost, project: string, version: string): Shell {
  const directory = mkdtempSync(join(host.root, "root/operator-"));
  const own = { HOME: `/root/${basename(directory)}`, PATH: `${buildOnHost}/${version}:/usr/local/bin:/usr/bin:/bin` };
  const program = ["/opt/quorate/node", `${buildOnHost}/dist/cli/main.js`];
  return {
    directory,
    target: () => ["--container", project],
    quorate(args, env, timeout) {
      const command = quoted([...withOnly({ ...own, ...env }), ...program, ...args]);
      return host.exec(`cd ${own.HOME} && exec ${command}`, { timeout });
    },
  };
}

export function shellWithKubectl(node: PodsLab, namespace: string, version: string, build: string): Shell {
  const directory = mkdtempSync(join(node.lab.folder, "home-"));
  const own = {
    ...node.env,
    HOME: directory,
    PATH: `${etcdFolder(version)}:${dirname(clients.kubectl)}:/usr/bin:/bin`,
  };
  const program = [process.execPath, join(build, "dist/cli/main.js")];
  return {
    directory,
    target: () => ["--kube", namespace],
    quorate: (args, env, timeout) =>
      node.lab.run([...withOnly({ ...own, ...env }), ...program, ...args], { cwd: directory, timeout }),
  };
}
