/** The steps for k3s and RKE2, as far as their manuals and sources tell what must be in them. */
import { expect, test } from "vitest";
import type { Remedy } from "../../src/base/errors/remedy.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { accessToFiles } from "../../src/engine/diagnosis/evidence/access.ts";
import type { FilesEvidence } from "../../src/engine/diagnosis/evidence/data-evidence.ts";
import { instructionsFor } from "../../src/platforms/instructions.ts";
import type { Site } from "../../src/platforms/site.ts";
import { remediesFor, sites } from "./sites.ts";

const member = "c-0a1b2c3d";
const linesOf = (remedy: Remedy, site: Site): string[] =>
  instructionsFor([remedy], site).commands.map((argv) => argv.join(" "));

test("with a damaged WAL, k3s' snapshots come first, and otherwise only `member` is exchanged", () => {
  const path = "/var/lib/rancher/k3s/server/db/etcd";
  const files: FilesEvidence = {
    damage: { part: "log", detail: "crc mismatch" },
    database: { revision: 9, appliedIndex: 20, alarms: [] },
    lastIndex: 20,
    commitIndex: 20,
    hasEveryWrite: false,
    voters: [{ id: "1a", name: member, peerUrls: ["https://10.0.0.3:2380"] }],
    hasV2Content: false,
    isRemoved: false,
  };
  const members = [{ name: member, id: "1a", data: { path, content: "member", files } } as const];
  const [finding] = diagnose({ at: Date.UTC(2026, 2, 14), access: accessToFiles, sources: [], members }).findings;
  const steps = finding?.steps ?? [];
  expect(steps[0]).toMatchObject({ if: "a snapshot of k3s is recent enough" });
  const made = `${path}.new-20260314-000000`;
  expect(steps.flatMap((step) => (step.otherwise ? step.commands.map((argv) => argv.join(" ")) : []))).toEqual([
    "systemctl stop k3s",
    `quorate restore --snapshot ${path} --skip-hash-check --to-dir ${made} --initial-cluster ${member}=https://10.0.0.3:2380`,
    `mv ${path}/member ${path}.member-20260314-000000`,
    `mv ${made}/${member}/member ${path}/member`,
    "systemctl start --no-block k3s",
  ]);
});

test.each(["k3s", "rke2"] as const)("a reset of %s ignores its server and S3, and finds its directory", (program) => {
  const members = sites[program].members.map((one) => ({
    ...one,
    settings: undefined,
    dataDir: "/srv/server/db/etcd",
  }));
  const site = { ...sites[program], platform: program, members };
  const reset = `${program} server --cluster-reset --server= --data-dir /srv`;
  expect(linesOf({ kind: "recover", survivor: member }, site)).toContain(reset);
  const { next } = instructionsFor([{ kind: "restore" }], site);
  expect(next).toContain(`${reset} --etcd-s3=false --cluster-reset-restore-path=/srv/server/db/snapshots/SNAPSHOT`);
  expect(next).toContain(`/srv/server/token is missing, export ${program.toUpperCase()}_TOKEN`);
});

test("a server is stopped before its member is removed, unless the quorum needs it", () => {
  const replace: Remedy = { kind: "replace-member", member };
  const programs = (site: Site): unknown[] => instructionsFor([replace], site).commands.map(([program]) => program);
  expect(programs(sites.k3s)).toEqual(["systemctl", "etcdctl", "mv", "systemctl"]);
  const two = sites.k3s.members.slice(1).map((one) => ({ ...one, servingUrl: "https://127.0.0.1:2379" }));
  expect(programs({ ...sites.k3s, members: two })).toEqual(["etcdctl", "systemctl", "mv", "systemctl"]);
});

test("no step for RKE2 ends other pods, moves its snapshots, or expects kubectl on the PATH", () => {
  const { next } = instructionsFor(remediesFor(sites.rke2), sites.rke2);
  expect(next).not.toMatch(/killall|`kubectl|mv \S+\/db /);
  expect(next).toContain("`env KUBECONFIG=/etc/rancher/rke2/rke2.yaml /var/lib/rancher/rke2/bin/kubectl ");
  expect(linesOf({ kind: "add-certificate-address", member }, sites.rke2)).toEqual([
    "systemctl stop rke2-server",
    "rke2 certificate rotate --service etcd",
    "systemctl start --no-block rke2-server",
  ]);
});

test("a restore unpacks its snapshot before any server stops, and sets the old data aside before the reset", () => {
  const { next } = instructionsFor([{ kind: "restore" }], sites.k3s);
  expect(next).toMatch(/^(?:(?!systemctl stop).)*`unzip .*systemctl stop.*`mv \S+\/etcd\/member .*--cluster-reset /);
});
