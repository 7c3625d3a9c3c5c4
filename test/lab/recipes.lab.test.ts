/** The recipes of docs/recipes.md that need hosts, on one cluster. The tests build on each other. */
import { generateKeyPairSync } from "node:crypto";
import { execFileSync } from "node:child_process";
import { appendFileSync, cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { variablesIn } from "../export/handed-cluster.ts";
import { blockOf, scriptOf } from "../recipes/page.ts";
import { clients, needClients } from "../recovery/real-clients.ts";
import { needProgram } from "../support/programs.ts";
import { must } from "./execute.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { inside, namespaceOf } from "./network.ts";
import { Operator } from "./operator.ts";
import { type Ended, said } from "../support/ended.ts";

needClients();
needProgram("age-keygen");
needProgram("curl");

let lab: Lab;
let operator: Operator;
const members = tutorialHosts.map(({ name }) => name);
const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 180_000, interval: 1_000 });
const at = (...names: readonly string[]): string => join(operator.folder, ...names);

const tryRecipe = (heading: string, index = 0, cwd = operator.folder): Promise<Ended> =>
  lab.run(scriptOf(heading, index), { cwd, env: operator.env, timeout: 300_000 });

async function follow(...recipe: Parameters<typeof tryRecipe>): Promise<string> {
  const ended = await tryRecipe(...recipe);
  expect(ended.code, said(ended)).toBe(0);
  return ended.stdout;
}

/** A new directory with copies of these files of the operator. */
function copyOf(...names: readonly string[]): string {
  const folder = mkdtempSync(join(lab.folder, "machine-"));
  for (const name of names) cpSync(at(name), join(folder, name));
  return folder;
}

beforeAll(async () => {
  lab = await createLab({ hosts: [...tutorialHosts, { name: "stranger", address: "10.64.3.9" }] });
  operator = await Operator.of(lab, { members, more: "auth: { enabled: true }" });
  writeFileSync(operator.file, readFileSync(operator.file, "utf8").replace("name: lab", "name: etcd"));
});
afterAll(() => lab.destroy());

test("the firewall's rules let the cluster form, and keep a stranger out", async () => {
  const reaches = async (port: number): Promise<boolean> =>
    (await lab.host("stranger").exec(`timeout 3 bash -c '</dev/tcp/10.64.3.7/${port}'`)).code === 0;
  const input = blockOf("Firewall rules", "nft");
  for (const name of members) await must(inside(namespaceOf(lab.name, name), ["nft", "-f", "-"]), { input });
  await operator.exits(0, ["up", "--yes"]);
  expect(await Promise.all([22, 2379, 2380].map(reaches))).toEqual([true, false, false]);
});

test("a runner applies the plan that was reviewed, and no other", async () => {
  const heading = "Plan on a branch, apply on merge";
  const edit = (count: number): void => {
    const text = readFileSync(operator.file, "utf8");
    writeFileSync(
      operator.file,
      text.replace(/^etcd:.*/m, `etcd: { version: 3.5.30, settings: { snapshot-count: ${count} } }`),
    );
  };
  /** A runner's checkout of a commit that is made now. */
  function checkoutOf(...secrets: readonly string[]): string {
    const cwd = copyOf("cluster.yaml", ...secrets);
    const git = (...args: readonly string[]) =>
      execFileSync("git", ["-c", "user.name=t", "-c", "user.email=t@example", ...args], { cwd });
    git("init", "-q");
    git("commit", "-q", "--allow-empty", "-m", "Edit");
    return cwd;
  }
  await follow(heading);
  edit(7000);
  const branch = checkoutOf("ci.age", "ci.key");
  expect(await follow(heading, 1, branch)).toContain("snapshot-count");
  cpSync(join(branch, "plan.json"), at("plan.json"));
  const afterMerge = (): string => checkoutOf("ci.age", "ci.key", "plan.json");
  edit(8000);
  expect(said(await tryRecipe(heading, 2, afterMerge()))).toContain("E_NOT_CONFIRMED");
  edit(7000);
  await follow(heading, 2, afterMerge());
  for (const name of members)
    expect(await lab.host(name).must("cat /proc/$(systemctl show --value -p MainPID etcd)/cmdline")).toContain(
      "count=7000",
    );
});

test("a person who has left is refused, and the others are not", async () => {
  writeFileSync(at("passphrase"), "a long passphrase\n", { mode: 0o600 });
  const secret = ["--passphrase-file", at("passphrase")];
  await operator.exits(0, ["state", "export", "person.age", "--for", "laptop-2", ...secret]);
  const person = await Operator.of(lab, { folder: copyOf("person.age") });
  cpSync(operator.file, person.file);
  await person.exits(0, ["state", "import", "person.age", ...secret]);
  const asPerson = await person.exportedEtcdctl();
  expect((await asPerson(["put", "key", "theirs"])).code).toBe(0);
  expect(await follow("A person leaves")).toContain("laptop-2");
  expect((await asPerson(["put", "key", "later"])).code).not.toBe(0);
  expect((await operator.etcdctl(["get", "key", "--print-value-only"])).stdout).toBe("theirs\n");
});

test("kube-apiserver keeps its events in the second cluster, and the rest in the first", async () => {
  const heading = "A second cluster for events";
  writeFileSync(at("events.yaml"), blockOf(heading, "yaml"));
  appendFileSync(
    at("events.yaml"),
    `etcd: { version: 3.5.30 }\nrelease: { sources: [given], from: ${operator.etcd} }\n`,
  );
  await follow(heading);
  const exported = variablesIn(at("apiserver", "kube-apiserver.env"))["KUBE_ETCD_ARGS"] ?? "";
  const flags = exported.split(" ").map((flag) => flag.replace(/(file=).*\//, `$1${at("apiserver")}/`));
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writeFileSync(at("accounts.key"), privateKey.export({ type: "sec1", format: "pem" }));
  writeFileSync(at("tokens.csv"), "token,admin,1,system:masters\n");
  const own = [
    ...["--cert-dir=serving", "--token-auth-file=tokens.csv", "--service-account-issuer=trial"],
    ...["--service-account-key-file=accounts.key", "--service-account-signing-key-file=accounts.key"],
    ...["--bind-address=127.0.0.1", "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none"],
  ];
  const argv = [clients.apiServer, ...flags, blockOf(heading, "text").trim(), ...own];
  const server = lab.start(["sh", "-c", 'exec "$@" >api-server.log 2>&1', "sh", ...argv], { cwd: operator.folder });
  onTestFinished(() => void server.kill("SIGKILL"));
  const event = JSON.stringify({ metadata: { name: "seen" }, involvedObject: { namespace: "default" } });
  const curl = ["curl", "-sk", "-H", "Authorization: Bearer token", "--json", event];
  const post = async (): Promise<string> =>
    (await lab.run([...curl, "https://127.0.0.1:6443/api/v1/namespaces/default/events"])).stdout;
  await eventually(post).toMatch(/"kind": ?"Event"|AlreadyExists/);
  const keysOf = async (file: string): Promise<string> =>
    (await operator.quorate(["keys", "ls", "--prefix", "/registry/", "--file", file])).stdout;
  const [main, events] = [await keysOf("cluster.yaml"), await keysOf("events.yaml")];
  expect([main, events].map((keys) => keys.includes("/registry/events/default/seen"))).toEqual([false, true]);
  expect([main, events].map((keys) => keys.includes("/registry/namespaces/default"))).toEqual([true, false]);
});

test("without quorate's records, the cluster comes back after a reboot, and etcdctl manages it", async () => {
  await follow("Leave quorate");
  rmSync(at(".quorate"), { recursive: true });
  for (const name of members) await lab.host(name).reboot();
  const files = ["--cacert=ca.pem", "--cert=admin.pem", "--key=admin-key.pem", "--endpoints=10.64.3.7:2379"];
  const etcdctl = async (...args: readonly string[]): Promise<string> =>
    said(await lab.run([join(operator.etcd, "etcdctl"), ...files, ...args], { cwd: at("admin") }));
  await eventually(async () => (await etcdctl("endpoint", "health", "--cluster")).match(/is healthy/g)).toHaveLength(3);
  expect(await etcdctl("user", "add", "by-hand", "--no-password")).toContain("created");
  expect(await lab.host("etcd-host0").must("ls /etc/etcd/ssl/etcd/live")).toContain("server.pem");
});
