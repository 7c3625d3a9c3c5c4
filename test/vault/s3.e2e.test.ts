import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { connect, createServer, type AddressInfo } from "node:net";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { wholeOf } from "../../src/adapters/vault/whole.ts";
import { backupsOf, startBackupSite, flipByte } from "../backup/site.ts";
import { tcpProxy } from "../support/tcp-proxy.ts";
import { vaultAt, vaultContract } from "./contract.ts";
import { startS3Server } from "./s3-server.ts";

const server = await startS3Server();
afterAll(() => server.stop());

/** A part that is on its way can undo an abort, so the contract waits for both whole parts of its upload. */
async function isAtRest(Prefix: string): Promise<boolean> {
  const { Uploads: [upload] = [] } = await server.client.listMultipartUploads({ Bucket: "plain", Prefix });
  const { Parts = [] } = await server.client.listParts({
    Bucket: "plain",
    Key: upload?.Key,
    UploadId: upload?.UploadId,
  });
  return Parts.length === 2;
}

vaultContract(
  (name) => server.url(`plain/${name}`),
  async (Prefix) => (await server.client.listMultipartUploads({ Bucket: "plain", Prefix })).Uploads?.length ?? 0,
  isAtRest,
);

test("a wrong secret and a missing bucket are errors, not empty vaults", async () => {
  await expect((await vaultAt(server.url("none"))).list("a/")).rejects.toThrow("bucket does not exist");
  const secret = process.env["AWS_SECRET_ACCESS_KEY"];
  onTestFinished(() => void vi.stubEnv("AWS_SECRET_ACCESS_KEY", secret));
  vi.stubEnv("AWS_SECRET_ACCESS_KEY", "wrong");
  await expect((await vaultAt(server.url("plain"))).list("a/")).rejects.toThrow("signature");
});

test("lists more objects than fit in one response", async () => {
  mkdirSync(join(server.data, "plain/many"));
  for (let index = 0; index < 1_001; index += 1) writeFileSync(join(server.data, `plain/many/${index}`), "");
  expect(await (await vaultAt(server.url("plain"))).list("many/")).toHaveLength(1_001);
});

test.each([5, 9 << 20])("the store refuses to remove a locked object of %i bytes", async (size) => {
  const vault = await vaultAt(`${server.url(`locking/${size}`)}&lock=1d`);
  await vault.create("a/x", [Buffer.alloc(size)]);
  expect(await vault.isLocked("a/x")).toBe(true);
  await expect(vault.remove("a/x")).rejects.toMatchObject({ code: "E_VAULT" });
  expect(await vault.list("a/")).toMatchObject([{ size }]);
});

test("a lock in a bucket that cannot lock is an error", async () => {
  const vault = await vaultAt(`${server.url("plain/lock")}&lock=1d`);
  await expect(vault.create("a/x", [])).rejects.toMatchObject({ code: "E_VAULT" });
});

test.each([100, 9 << 20])("%i bytes that change on their way are not stored", async (size) => {
  const proxy = createServer((near) => {
    const far = connect(server.port, "127.0.0.1").on("error", () => near.destroy());
    near.on("data", (chunk: Buffer) => far.write(chunk.map((byte) => (byte === 0xfe ? 0xff : byte))));
    far.pipe(near.on("error", () => far.destroy()));
  }).listen(0, "127.0.0.1");
  await once(proxy.unref(), "listening");
  const vault = await vaultAt(server.url("plain/changed", (proxy.address() as AddressInfo).port));
  await expect(vault.create("a/x", [Buffer.alloc(size).fill(0xfe, 0, 1)])).rejects.toMatchObject({ code: "E_VAULT" });
  expect(await vault.list("a/")).toEqual([]);
});

test("a download that is cut fails, and a server that hangs is given up", async () => {
  const proxy = await tcpProxy(server.port);
  onTestFinished(() => proxy.close());
  const vault = await vaultAt(server.url("plain/cut", proxy.port));
  await vault.create("a/x", [Buffer.alloc(30 << 20)]);
  const cut = async (): Promise<void> => {
    for await (const chunk of vault.read("a/x")) if (chunk.length > 0) proxy.reset();
  };
  await expect(cut()).rejects.toMatchObject({ code: "E_VAULT" });
  proxy.mode = "hold";
  const hanging = await vaultAt(vault.url, 200);
  await expect(hanging.create("a/y", [Buffer.of(1)])).rejects.toThrow("no progress");
  await expect(wholeOf(hanging.read("a/x"), Infinity)).rejects.toThrow("no progress");
});

test("backups in S3 are proven and pruned, except the locked ones, and a flipped bit is found", async () => {
  const site = await startBackupSite();
  onTestFinished(() => site.leave());
  const to = [server.url("locking/free"), `${server.url("locking/held")}&lock=1d`];
  site.writeFile({ backup: { to, keep: { last: 1 } } });
  await site.must("backup");
  expect((await site.must("backup")).stderr).toBe("");
  const { backups } = await backupsOf(site);
  expect(backups.map(({ copies }) => copies.filter(({ proven }) => proven).map(({ vault }) => vault))).toEqual([
    to,
    [to[1]],
  ]);
  expect((await site.must("backup", "prune", "--dry-run")).stdout).toMatch(/keep .* 0001-.* locked/);
  flipByte(join(server.data, `locking/free/backups/${backups[0]?.name}/snapshot.db.gz`));
  await site.prints(3, "E_BACKUP_DAMAGED", "backup", "verify");
});

test("an archive in S3 is replayed", async () => {
  const site = await startBackupSite();
  onTestFinished(() => site.leave());
  site.writeFile({ backup: { to: [server.url("plain/archived")] } });
  await site.must("backup");
  await site.inWorld(async (_spec, _world, member) => (await member.keys()).kv.put("key", "only in the archive"));
  await site.must("archive", "--once");
  await site.prints(0, "only in the archive", "keys", "get", "--from", "latest", "key", "--revision", "latest");
});
