/**
 * On a real etcd whose roles do not hold, the commands that hand out keys refuse new limited ones. etcdctl judges.
 * @module-tag promise/weak-roles
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { HandedCluster, run } from "../export/handed-cluster.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";

const cluster = new HandedCluster();
const refusing = "auth: { enabled: true, accept-weak-roles: false }";

beforeAll(() => cluster.create(refusing));
afterAll(() => cluster.leave());

async function users(): Promise<string[]> {
  const own = (name: string): string => cluster.at(".quorate/trial/pki/client/live", name);
  const login = [`--cacert=${own("ca.pem")}`, `--cert=${own("root.pem")}`, `--key=${own("root-key.pem")}`];
  const etcdctl = join(etcdFolder("3.5.30"), "etcdctl");
  return (await run(etcdctl, [`--endpoints=${cluster.url}`, ...login, "user", "list"])).stdout.trim().split("\n");
}

const limited = [
  ["export", "flannel"],
  ["export", "patroni", "--scope", "orders"],
  ["export", "prometheus"],
  ["certs", "issue", "app", "--grant", "readwrite /app/*"],
  ["certs", "issue", "plain"],
].map((words, index) => ({ words, out: `out-${index}` }));

test.each(limited)("$words is refused, and leaves nothing behind", async ({ words, out }) => {
  const file = readFileSync(cluster.at("cluster.yaml"), "utf8");
  const ended = await cluster.quorate(...words, "--out", out);
  const text = said(ended).replaceAll(/\s+/g, " ");
  expect(ended.code, text).toBe(1);
  expect(text).toMatch(/E_WEAK_ROLES.*`quorate upgrade --to 3\.5\.37`.*`accept-weak-roles: true`/);
  expect(text).not.toMatch(/enabled: false|no-auth/);
  expect([existsSync(cluster.at(out)), readFileSync(cluster.at("cluster.yaml"), "utf8")]).toEqual([false, file]);
  expect(await users()).toEqual(["root"]);
});

test("keys with the role root are handed out", async () => {
  await cluster.must("export", "kube-apiserver");
  await cluster.must("certs", "issue", "admin", "--role", "root", "--out", "admin");
});

test("with the field they are made but not called limited, and without it they are still renewed", async () => {
  for (const accepts of ["true", "false"]) {
    const file = cluster.at("cluster.yaml");
    writeFileSync(file, readFileSync(file, "utf8").replace(/(accept-weak-roles:) \w+/, `$1 ${accepts}`));
    for (const { words, out } of limited) {
      const ended = await cluster.must(...words, "--out", `${out}-${accepts}`);
      expect(said(ended).replaceAll(/\s+/g, " ")).toContain("may reach other keys too");
    }
  }
  expect(await users()).toEqual(expect.arrayContaining(["app", "flannel", "patroni-orders"]));
  await cluster.must("plan");
});

test("`advise` names a member whose server certificate has the name of a user with rights", async () => {
  const advised = async (): Promise<string> => (await cluster.quorate("advise", "--json")).stdout;
  expect(await advised()).not.toContain("gateway-as-member");
  cluster.writeFile("auth: { accept-weak-roles: false, users: { etcd-0: { roles: [root], certificate: true } } }");
  await cluster.must("up", "--yes");
  expect(await advised()).toContain("gateway-as-member");
});

test("a new limited user in the file holds up no revocation and no change of the CA", async () => {
  cluster.writeFile("auth: { accept-weak-roles: false, users: { late: { certificate: true } } }");
  expect((await cluster.quorate("up", "--yes")).code).toBe(1);
  const revoked = await cluster.quorate("certs", "revoke", "plain", "--yes", "--accept-downtime");
  expect([revoked.code, said(revoked)]).toEqual([3, expect.stringContaining("E_WEAK_ROLES")]);
  const login = ["ca", "plain", "plain-key"].map((name) => cluster.at(`out-4-false/${name}.pem`));
  const flags = ["cacert", "cert", "key"].map((flag, index) => `--${flag}=${login[index]}`);
  const etcdctl = join(etcdFolder("3.5.30"), "etcdctl");
  expect((await run(etcdctl, [`--endpoints=${cluster.url}`, ...flags, "member", "list"])).code).not.toBe(0);
  const rotated = await cluster.quorate("certs", "rotate-ca", "--yes", "--accept-downtime", "--json");
  expect(rotated.stdout, said(rotated)).toContain('"type":"run-finished"');
  expect(await users()).not.toContain("late");
});
