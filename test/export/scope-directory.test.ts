/** Which directory an export for Patroni writes, and which one the advice to export again names. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { beforeEach, expect, test } from "vitest";
import type { ExportRecord } from "../../src/adapters/records/ledger.ts";
import { openLedger } from "../../src/adapters/records/folder-ledger.ts";
import { openPasswords } from "../../src/adapters/pki/user-passwords.ts";
import { settingsFileText } from "../../src/cluster-file/clients/every-kind.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import type { ClientExport } from "../../src/jobs/export/clients/client-request.ts";
import { exportDirectory } from "../../src/jobs/export/clients/export-directory.ts";
import { knownClients } from "../../src/jobs/run/survey/known-clients.ts";
import { testFolder } from "../pki/test-folder.ts";

let cwd: string;
let spec: Spec;

beforeEach(() => {
  cwd = testFolder();
  spec = parseSpec("name: trial\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n", { file: "cluster.yaml", cwd });
});

function write(directory: string, scope: string | undefined): void {
  mkdirSync(join(cwd, directory), { recursive: true });
  const text = settingsFileText("patroni", { spec, endpoints: [], tls: undefined, login: undefined, scope });
  writeFileSync(join(cwd, directory, "patroni-etcd.yml"), text);
}

const recordOf = (scope: string): ExportRecord => ({ client: "patroni", scope, out: "../../patroni" });

const chosen = async (request: Partial<ClientExport>, ...records: readonly ExportRecord[]): Promise<string> =>
  relative(cwd, await exportDirectory(spec, records, cwd, { client: "patroni", ...request }));

async function advised(...records: readonly ExportRecord[]): Promise<(string | undefined)[]> {
  const ledger = openLedger(spec.stateDir);
  await ledger.recordExports(records);
  const clients = await knownClients(spec, { ledger, passwords: openPasswords(spec, {}) });
  return clients.map(({ update }) => /"--out","[^"]*\/([^"/]+)"/.exec(JSON.stringify(update))?.[1]);
}

test("the first scope keeps the usual directory, and another gets one beside it", async () => {
  expect(await chosen({ scope: "orders" })).toBe("patroni");
  write("patroni", "orders");
  expect(await chosen({ scope: "orders" })).toBe("patroni");
  expect(await chosen({ scope: "billing" })).toBe("patroni-billing");
});

test("a scope finds its directory again, also when the usual one is free", async () => {
  write("patroni-billing", "billing");
  expect(await chosen({ scope: "billing" })).toBe("patroni-billing");
});

test("an export without a scope neither replaces a scope's files, nor is replaced", async () => {
  write("patroni", "orders");
  expect(await chosen({})).toBe("patroni-unscoped");
  write("patroni", undefined);
  expect(await chosen({ scope: "orders" })).toBe("patroni-orders");
});

test("an empty directory stays with the scope on record, until that is forgotten", async () => {
  expect(await chosen({ scope: "billing" }, recordOf("orders"))).toBe("patroni-billing");
  expect(await chosen({ scope: "billing" }, { ...recordOf("orders"), isForgotten: true })).toBe("patroni");
});

test("long scopes are cut to fit a file name, and still get a directory each", async () => {
  const long = "a".repeat(300);
  write("patroni", "orders");
  const first = await chosen({ scope: `${long}1` });
  write(first, `${long}1`);
  expect(await chosen({ scope: `${long}2` })).toBe(`${first}-2`);
});

test("a named directory is refused only for the files of another scope", async () => {
  write("db", "orders");
  expect(await chosen({ scope: "orders", out: "db" })).toBe("db");
  expect(await chosen({ scope: "billing", out: "patroni" }, recordOf("orders"))).toBe("patroni");
  await expect(chosen({ scope: "billing", out: "db" })).rejects.toMatchObject({
    code: "E_EXPORT",
    details: { next: expect.stringContaining("--out db-billing") },
  });
});

test("scopes that were exported into one directory are advised one each", async () => {
  const records = [recordOf("orders"), recordOf("billing")];
  expect(await advised(...records)).toEqual(["patroni", "patroni-billing"]);
  write("patroni", "billing");
  expect(await advised(...records)).toEqual(["patroni-orders", "patroni"]);
});
