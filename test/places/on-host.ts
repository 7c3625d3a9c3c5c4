/** What the subjects share whose member runs on a host of a lab. */
import { join } from "node:path";
import type { StopEffect } from "../../src/adapters/host/host.ts";
import { putFiles } from "../lab/by-layout.ts";
import { seenFromHere } from "../lab/fault-places.ts";
import type { LabHost } from "../lab/host.ts";
import type { Lab } from "../lab/lab.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import type { Subject } from "./contract.ts";

export const version = "3.5.30";
export const data = "/var/lib/etcd";

export const succeeds = async (host: LabHost, script: string): Promise<boolean> => (await host.exec(script)).code === 0;

/** The records of the runs stay in the lab's directory. */
export const launchIn =
  (lab: Lab, env: Readonly<Record<string, string>> = {}): Subject["launch"] =>
  (argv) =>
    lab.start(argv, { cwd: lab.folder, env: { XDG_STATE_HOME: join(lab.folder, "state"), ...env } });

export const etcdctlIn =
  (lab: Lab, flags: readonly string[]): Subject["etcdctl"] =>
  (_member, args, input = "") =>
    lab.run([join(etcdFolder(version), "etcdctl"), ...flags, ...args], { input });

/** For the only etcd of the host, which is found over ssh. */
export const onHost = (lab: Lab, host: LabHost): Pick<Subject, "target" | "files" | "launch" | "runs"> => ({
  target: { hosts: { ssh: [`root@${host.address}`] } },
  files: seenFromHere(host, data),
  launch: launchIn(lab),
  runs: () => succeeds(host, "pgrep -x etcd"),
});

/** @param paths of files and directories, with spaces between them */
export const digestsOf = (host: LabHost, paths: string): Promise<string> =>
  host.must(`find ${paths} -printf '%p %y %m %u:%g %l\\n' -type f -exec sha256sum {} ';' | sort`);

/** The flags of a member named "one", without TLS. */
export const settingsAt = ({ address }: LabHost): Record<string, string> => ({
  name: "one",
  "data-dir": data,
  "listen-client-urls": `http://${address}:2379`,
  "advertise-client-urls": `http://${address}:2379`,
  "listen-peer-urls": `http://${address}:2380`,
  "initial-advertise-peer-urls": `http://${address}:2380`,
  "initial-cluster": `one=http://${address}:2380`,
  "snapshot-count": "4321",
});

export const environmentFile = (settings: Readonly<Record<string, string>>): string =>
  Object.entries(settings)
    .map(([flag, value]) => `ETCD_${flag.toUpperCase().replaceAll("-", "_")}=${value}\n`)
    .join("");

/** Starts client.service, which requires the unit etcd. Another unit requires it too, and does not run. */
export async function addDependent(
  host: LabHost,
): Promise<Required<Pick<Subject, "stopEffects" | "answers" | "dependentRuns">>> {
  const unit =
    "[Unit]\nRequires=etcd.service\n[Service]\nExecStart=/bin/sleep infinity\n[Install]\nWantedBy=multi-user.target\n";
  await putFiles(host, { "/etc/systemd/system/client.service": unit, "/etc/systemd/system/idle.service": unit });
  await host.must("systemctl enable client idle && systemctl start client");
  const effect: StopEffect = { kind: "dependents", units: ["client.service"] };
  return {
    stopEffects: [effect],
    answers: { stop: "warn", kill: "ask" },
    dependentRuns: () => succeeds(host, "systemctl is-active client"),
  };
}
