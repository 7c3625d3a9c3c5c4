import { createServer, type AddressInfo } from "node:net";
import { expect, test } from "vitest";
import { QuorateError, QuorateErrors } from "../../src/base/errors/errors.ts";
import { draftFrom, freeClientPorts, isFreePort, type InitSources } from "../../src/cluster-file/init.ts";
import { writeSpec } from "../../src/cluster-file/write.ts";
import { read } from "./reading.ts";

const free = () => Promise.resolve(true);
const nodes = "a=https://10.0.0.1:2380,b=https://10.0.0.2:2380,c=https://10.0.0.3:2380";

test("writes the members from flags", async () => {
  const draft = await draftFrom({
    flags: {
      name: "demo",
      members: ["a=10.0.0.1", "fd00::2", "c=c.example"],
      version: "3.5.33",
      ssh: { user: "admin" },
    },
  });
  expect(writeSpec(draft)).toBe(`# What \`quorate up\` builds. Every field: docs/reference/cluster-file.md
name: demo

# Every member's name, and the address that the others dial.
members:
  a: 10.0.0.1
  etcd-host1: fd00::2
  c: c.example

# SSH options for the hosts. Your own OpenSSH configuration decides everything that is not set here.
ssh:
  user: admin

# Version and settings of etcd. Without a version: the newest that the rules allow.
etcd:
  version: 3.5.33
`);
});

test("creates three local members by default", async () => {
  const draft = await draftFrom({ flags: { hosts: "local" }, isFree: free });
  expect(draft).toEqual({
    name: "etcd",
    hosts: "local",
    members: ["etcd-0", "etcd-1", "etcd-2"].map((name) => ({ name, address: "127.0.0.1" })),
  });
  expect(read(writeSpec(draft)).members.map((member) => member.client.port)).toEqual([2379, 22_379, 32_379]);
});

test("creates local members by name or by number", async () => {
  expect(
    (await draftFrom({ flags: { hosts: "local", members: ["x", "y", "z"] }, isFree: free })).members,
  ).toMatchObject([{ name: "x" }, { name: "y" }, { name: "z" }]);
  expect((await draftFrom({ flags: { hosts: "local", count: 5 }, isFree: free })).members).toHaveLength(5);
});

test("writes ports only for members whose default ports are in use", async () => {
  const taken = new Set([2379, 22_380]);
  const draft = await draftFrom({ flags: { hosts: "local" }, isFree: (port) => Promise.resolve(!taken.has(port)) });
  expect(draft.members).toEqual([
    { name: "etcd-0", address: "127.0.0.1", client: { port: "2389" }, peer: { port: "2390" } },
    { name: "etcd-1", address: "127.0.0.1", client: { port: "22389" }, peer: { port: "22390" } },
    { name: "etcd-2", address: "127.0.0.1" },
  ]);
  expect(read(writeSpec(draft)).members[0]?.client.url).toBe("https://127.0.0.1:2389");
});

test("fails when there are no free ports", async () => {
  await expect(freeClientPorts(1, () => Promise.resolve(false))).rejects.toThrow(
    "no two free ports within 2000 of 2379",
  );
});

test("new clusters get no port that an outgoing connection may have", async () => {
  expect(Math.max(...(await freeClientPorts(7, free)))).toBeLessThan(32_767);
  const [, , third] = await freeClientPorts(3, async (port) => port < 32_000 || port > 32_767);
  expect(third).toBeLessThan(32_000);
});

test("a port with a listener is not free", async () => {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  expect(await isFreePort(port)).toBe(false);
  await new Promise((resolve) => server.close(resolve));
  expect(await isFreePort(port)).toBe(true);
});

test("reads the members from environment variables", async () => {
  expect((await draftFrom({ environment: { ETCD_NODES: nodes, HOME: "/root" } })).members).toMatchObject([
    { name: "a" },
    { name: "b" },
    { name: "c" },
  ]);
});

test("prefers flags to the environment file, and that file to environment variables", async () => {
  const sources: InitSources = {
    environment: { ETCD_NODES: nodes, CLUSTER_CIDR: "10.9.0.0/16" },
    environmentFile: { file: "environment.sh", text: `export CLUSTER_CIDR="10.8.0.0/16"\n` },
  };
  expect(await draftFrom(sources)).toMatchObject({
    members: [{ name: "a" }, { name: "b" }, { name: "c" }],
    consumers: { "cluster-cidr": "10.8.0.0/16" },
  });
  expect((await draftFrom({ ...sources, flags: { members: ["x=10.1.0.1"] } })).members).toEqual([
    { name: "x", address: "10.1.0.1" },
  ]);
});

test("fails without members", async () => {
  const error: unknown = await draftFrom({}).catch((reason: unknown) => reason);
  expect(error).toMatchObject({ code: "E_USAGE" });
  expect((error as QuorateError).next).toBe(
    "for example: quorate init --member a=10.0.0.1 --member b=10.0.0.2 --member c=10.0.0.3",
  );
});

test.each(["=10.0.0.1", "a=", ""])("refuses --member %j", async (text) => {
  await expect(draftFrom({ flags: { members: [text] } })).rejects.toMatchObject({
    code: "E_USAGE",
    details: { where: "--member", found: text },
  });
});

test("reports an invalid variable of the environment file with its line", async () => {
  const error: unknown = await draftFrom({
    environmentFile: { file: "environment.sh", text: `# nodes\nexport ETCD_NODES=a\n` },
  }).catch((reason: unknown) => reason);
  expect((error as QuorateErrors).problems).toMatchObject([
    { code: "E_ENVIRONMENT", details: { where: "environment.sh", line: 2, found: "a" } },
  ]);
});

test("ETCD_ENDPOINTS alone gives the members, but does not switch TLS off for those of the flags", async () => {
  const environment = { ETCD_ENDPOINTS: "http://10.0.0.1:2379" };
  expect(await draftFrom({ environment })).toMatchObject({ members: [{ address: "10.0.0.1" }], tls: "off" });
  expect((await draftFrom({ environment, flags: { members: ["a=10.0.0.7"] } })).tls).toBeUndefined();
});
