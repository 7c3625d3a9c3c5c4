import { chmod, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { provenBinaries, versionOf } from "../../src/adapters/release/binaries.ts";
import { failure } from "./support/failure.ts";
import { freshFolder, putBinaries, putProgram } from "./support/folders.ts";
import { tinyElf } from "./support/tiny-elf.ts";

const foreign = thisArch() === "s390x" ? "amd64" : "s390x";

describe("the binaries of a folder", () => {
  test("are run to check their version, and listed with their digests", async () => {
    const folder = await putBinaries(await freshFolder(), "3.5.30");
    const binaries = await provenBinaries(folder, "3.5.30", thisArch());
    expect(binaries.map(({ name }) => name)).toEqual(["etcd", "etcdctl", "etcdutl"]);
    for (const { sha256, size } of binaries) expect([sha256.length, size > 100]).toEqual([64, true]);
  });

  test("may lack etcdutl in 3.4", async () => {
    const folder = await putBinaries(await freshFolder(), "3.4.45");
    expect((await provenBinaries(folder, "3.4.45", thisArch())).map(({ name }) => name)).toEqual(["etcd", "etcdctl"]);
  });

  test("for another architecture are not run, but must contain the version", async () => {
    const folder = await putBinaries(await freshFolder(), "3.5.30", foreign);
    expect(await provenBinaries(folder, "3.5.30", foreign)).toHaveLength(3);
    const error = await failure(() => provenBinaries(folder, "3.5.31", foreign));
    expect(error.code).toBe("E_RELEASE_BINARY");
  });

  test("are refused when only etcdctl has another version", async () => {
    const folder = await putBinaries(await freshFolder(), "3.5.30");
    await putBinaries(join(folder, "other"), "3.4.23");
    await writeFile(join(folder, "etcdctl"), tinyElf(thisArch(), "etcdctl version: 3.4.23\n"));
    const error = await failure(() => provenBinaries(folder, "3.5.30", thisArch()));
    expect(error).toMatchObject({ code: "E_RELEASE_BINARY", details: { expected: "3.5.30", found: "3.4.23" } });
    expect(error.message).toContain("etcdctl");
  });

  test("for another architecture are refused before they are run", async () => {
    const folder = await putBinaries(await freshFolder(), "3.5.30", foreign);
    const error = await failure(() => provenBinaries(folder, "3.5.30", thisArch()));
    expect(error).toMatchObject({ code: "E_RELEASE_ARCH", details: { expected: thisArch(), found: `for ${foreign}` } });
  });

  test("are refused without etcdctl", async () => {
    const folder = await putBinaries(await freshFolder(), "3.5.30");
    await rm(join(folder, "etcdctl"));
    const error = await failure(() => provenBinaries(folder, "3.5.30", thisArch()));
    expect(error.message).toBe("the release has no etcdctl");
  });
});

describe("a binary that does not run", () => {
  test("is reported when it is not executable", async () => {
    const folder = await putBinaries(await freshFolder(), "3.5.30");
    await chmod(join(folder, "etcd"), 0o644);
    const error = await failure(() => versionOf(join(folder, "etcd")));
    expect(error.code).toBe("E_RELEASE_BINARY");
    expect(error.message).toContain("noexec");
  });

  test("is reported with its error message", async () => {
    const folder = await freshFolder();
    await putProgram(folder, "etcd", "echo 'etcd: version `GLIBC_2.34` not found' >&2; exit 1");
    const error = await failure(() => versionOf(join(folder, "etcd")));
    expect(error.message).toContain("GLIBC_2.34");
  });
});
