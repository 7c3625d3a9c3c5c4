/** A real etcd, whose port is taken between its choice and the start. */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { onFreePort } from "../../src/data/backup/free-port.ts";
import { tethered } from "../../src/data/backup/tethered.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-port-"));
afterAll(() => rmSync(folder, { recursive: true }));

async function failAt(url: string, flags: string[] = []) {
  const other = createServer().listen(Number(new URL(url).port), "127.0.0.1");
  await once(other, "listening");
  const plain = url.replace("https", "http");
  const urls = [`--listen-client-urls=${plain}`, `--advertise-client-urls=${plain}`];
  const argv = [...urls, "--listen-peer-urls=http://127.0.0.1:0", ...flags];
  const etcd = tethered(join(etcdFolder("3.5.30"), "etcd"), argv, folder);
  await etcd.ended;
  await once(other.close(), "close");
  throw etcd.failure("etcd did not serve");
}

test("a taken port leads to another start", async () => {
  const urls: string[] = [];
  await expect(onFreePort(async (url) => (urls.push(url) === 1 ? failAt(url) : "serves"))).resolves.toBe("serves");
  expect(urls).toHaveLength(2);
});

test("the attempts are limited, and other failures are not repeated", async () => {
  const urls: string[] = [];
  const start = (flags: string[]) =>
    onFreePort((url) => {
      urls.push(url);
      return failAt(url, flags);
    });
  await expect(start([])).rejects.toThrow("address already in use");
  expect(urls).toHaveLength(5);
  await expect(start(["--no-such-flag"])).rejects.toMatchObject({ code: "E_SCRATCH_ETCD" });
  expect(urls).toHaveLength(6);
});
