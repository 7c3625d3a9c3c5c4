/** Clusters that serve, and that a restart or the new version's TLS breaks. The judge is the rolling upgrade by hand. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { needProgram } from "../support/programs.ts";
import { alterValue, HandCluster, type Start } from "./by-hand.ts";
import { check, follow } from "./operator.ts";
import { addCrlInPem, issue, makeCa, makeKey, securePeers } from "./peer-tls.ts";

needProgram("openssl");

interface Trap extends Start {
  readonly title: string;
  readonly to: string;
  readonly id: string;
  readonly names: string;
  /** Its steps have no blank, so the test can follow them. */
  readonly isFollowed?: true;
  stage?(cluster: HandCluster): unknown;
}

const from35 = { version: "3.5.35", to: "3.6.16", size: 2 };
const withOldGo = { version: "3.4.23", to: "3.5.35", size: 2, id: "certificate-rejected" };
/** Connections that are open outlast a change of the files. */
const changedFiles = { ...from35, id: "certificate-rejected", prepare: securePeers };

const traps: readonly Trap[] = [
  {
    title: "a variable on which the peers depend, and which 3.7 ignores",
    version: "3.6.16",
    to: "3.7.3",
    size: 2,
    variables: { ETCD_EXPERIMENTAL_PEER_SKIP_CLIENT_SAN_VERIFICATION: "true" },
    prepare: (cluster) => securePeers(cluster, { host: "127.0.0.2" }),
    id: "setting-ignored",
    names: "SKIP_CLIENT_SAN_VERIFICATION",
    isFollowed: true,
  },
  {
    title: "a leftover --force-new-cluster",
    ...from35,
    prepare: ({ first }) => void (first.flags["force-new-cluster"] = "true"),
    id: "forced-new-cluster",
    names: "removes all other members",
    isFollowed: true,
  },
  {
    title: "a member with other data, and the initial corruption check",
    ...from35,
    size: 3,
    flags: { "experimental-initial-corrupt-check": "true" },
    stage: ({ first }) => alterValue(join(first.data, "member/snap/db")),
    id: "data-inconsistent",
    names: "m1",
  },
  {
    title: "expired peer certificates",
    ...changedFiles,
    stage: (cluster) => issue(cluster, { signing: "-days -1" }),
    id: "certificate-expired",
    names: "expired",
  },
  {
    title: "a certificate with a negative serial number",
    ...withOldGo,
    prepare: (cluster) => securePeers(cluster, { signing: "-set_serial -5" }),
    names: "peer.crt: it has a negative serial number",
  },
  {
    title: "a CA with a negative serial number",
    ...withOldGo,
    prepare: (cluster) => securePeers(cluster, { caSigning: "-set_serial -5" }),
    names: "ca.crt: it has a negative serial number",
  },
  {
    title: "an RSA key of 768 bits",
    ...withOldGo,
    prepare: (cluster) => securePeers(cluster, { rsaBits: 768 }),
    names: "less than 1024 bits",
  },
  {
    title: "a CRL in PEM",
    ...changedFiles,
    prepare(cluster) {
      securePeers(cluster);
      addCrlInPem(cluster);
    },
    names: "revoked.crl: it is in PEM",
    isFollowed: true,
  },
  {
    title: "a renewal with SHA-1",
    ...changedFiles,
    stage: (cluster) => issue(cluster, { signing: "-sha1" }),
    names: "SHA1",
  },
  {
    title: "a renewal without clientAuth",
    ...changedFiles,
    stage: (cluster) => issue(cluster, { usage: "serverAuth" }),
    names: "clientAuth",
  },
  { title: "a CA file that was replaced", ...changedFiles, stage: makeCa, names: "issued by no CA in the file" },
  // No rule knows this one.
  {
    title: "a key that is not the certificate's",
    ...changedFiles,
    stage: (cluster) => makeKey(cluster, "peer"),
    names: "private key does not match",
  },
  {
    title: "a renewal with a CN that peers do not allow",
    ...changedFiles,
    flags: { "peer-cert-allowed-cn": "peer" },
    stage: (cluster) => issue(cluster, { commonName: "other" }),
    names: 'peer.crt: it has the common name "other"',
  },
];

async function staged(trap: Start & Pick<Trap, "stage">) {
  const cluster = await HandCluster.start(trap);
  await cluster.insist("put", "key", "as-written");
  await trap.stage?.(cluster);
  return cluster;
}

test.each(traps)("$title blocks an upgrade that does fail", async (trap) => {
  const cluster = await staged(trap);
  const blocked = await check(cluster, trap.to);
  expect([blocked.code, ...new Set(blocked.obstacles.map(({ id }) => id))], blocked.stdout).toEqual([3, trap.id]);
  expect(blocked.obstacles[0]?.what).toContain(trap.names);
  if (trap.isFollowed === true) {
    await follow(cluster, blocked);
    const ready = await check(cluster, trap.to);
    expect([ready.verdict, ready.warnings], ready.stdout).toEqual(["ready", []]);
    expect(await cluster.upgrade(trap.to)).toBeUndefined();
  }
  const unmended = trap.isFollowed === true ? await staged(trap) : cluster;
  expect(await unmended.upgrade(trap.to)).toBeDefined();
});

test("peers with a host name under a root with SHA-1 are ready, and the check leaves no file", async () => {
  const cluster = await staged({
    ...withOldGo,
    size: 3,
    prepare: (one) => securePeers(one, { host: "localhost", caSigning: "-sha1" }),
  });
  const before = readdirSync(cluster.folder);
  const { verdict, warnings, stdout } = await check(cluster, withOldGo.to);
  expect([verdict, warnings, readdirSync(cluster.folder)], stdout).toEqual(["ready", [], before]);
  expect(await cluster.upgrade(withOldGo.to)).toBeUndefined();
});
