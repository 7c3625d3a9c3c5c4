import { chmod, mkdir, readdir, rename, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { suppliedSource } from "../../src/adapters/release/sources/supplied.ts";
import { failure } from "./support/failure.ts";
import { freshFolder, putBinaries } from "./support/folders.ts";
import { releaseTarball } from "./support/tarball.ts";

const arch = thisArch();
const other = arch === "amd64" ? "arm64" : "amd64";

async function obtain(path: string, version: string, requestedArch = arch): Promise<string[]> {
  const into = await freshFolder();
  await suppliedSource(path).obtain({ version, arch: requestedArch, into, progress: () => undefined });
  return (await readdir(into)).sort();
}

/** Root can read every file, so as root, the work runs as the user nobody. */
async function asNobody<T>(work: () => Promise<T>): Promise<T> {
  const root = process.geteuid?.() === 0;
  if (root) process.seteuid?.(65534);
  return work().finally(() => {
    if (root) process.seteuid?.(0);
  });
}

describe("a supplied folder", () => {
  test("of binaries offers their version", async () => {
    const folder = await putBinaries(await freshFolder(), "3.5.30");
    expect(await suppliedSource(folder).offers(arch)).toEqual(["3.5.30"]);
    expect(await suppliedSource(folder).offers(other)).toEqual([]);
    expect(await obtain(folder, "3.5.30")).toEqual(["etcd", "etcdctl", "etcdutl"]);
  });

  test("of archives offers the versions in their names", async () => {
    const folder = await freshFolder();
    for (const [version, one] of [
      ["3.5.30", arch],
      ["3.6.14", arch],
      ["3.6.14", "s390x"],
    ] as const) {
      await writeFile(join(folder, `etcd-v${version}-linux-${one}.tar.gz`), releaseTarball(version, one));
    }
    await writeFile(join(folder, "README.md"), "for the air gap");
    expect((await suppliedSource(folder).offers(arch)).toSorted()).toEqual(["3.5.30", "3.6.14"]);
    expect(await suppliedSource(folder).offers("s390x")).toEqual(["3.6.14"]);
    expect(await obtain(folder, "3.6.14", "s390x")).toEqual(["etcd", "etcdctl", "etcdutl"]);
  });

  test("of folders of binaries offers the version of each", async () => {
    const folder = await freshFolder();
    await putBinaries(join(folder, "old"), "3.5.35");
    await putBinaries(join(folder, "new"), "3.6.16");
    await mkdir(join(folder, "sources", "etcd"), { recursive: true });
    await writeFile(join(folder, "README.md"), "for the air gap");
    expect((await suppliedSource(folder).offers(arch)).toSorted()).toEqual(["3.5.35", "3.6.16"]);
    expect(await obtain(folder, "3.6.16")).toEqual(["etcd", "etcdctl", "etcdutl"]);
  });

  test("of archives does not offer what was unpacked beside them", async () => {
    const folder = await freshFolder();
    await writeFile(join(folder, `etcd-v3.5.30-linux-${arch}.tar.gz`), releaseTarball("3.5.30", arch));
    await putBinaries(join(folder, "unpacked"), "3.6.16");
    expect(await suppliedSource(folder).offers(arch)).toEqual(["3.5.30"]);
  });

  test("of binaries for another architecture must have the name of its archive", async () => {
    const folder = await putBinaries(join(await freshFolder(), "bin"), "3.5.30", other);
    const error = await failure(() => suppliedSource(folder).offers(other));
    expect(error.code).toBe("E_RELEASE_GIVEN");
    expect(error.next).toContain(`etcd-v3.5.30-linux-${other}`);
    const named = join(folder, "..", `etcd-v3.5.30-linux-${other}`);
    await rename(folder, named);
    expect(await suppliedSource(named).offers(other)).toEqual(["3.5.30"]);
  });

  test("with another version or architecture is refused, and the error names what it has", async () => {
    const folder = await putBinaries(await freshFolder(), "3.4.45");
    const wrongVersion = await failure(() => obtain(folder, "3.5.30"));
    expect(wrongVersion.code).toBe("E_RELEASE_UNREACHABLE");
    expect(wrongVersion.message).toContain(`has etcd 3.4.45 for ${arch}, but 3.5.30 for ${arch} is required`);
    expect((await failure(() => obtain(folder, "3.4.45", other))).code).toBe("E_RELEASE_ARCH");
  });

  test.each([
    ["that is empty", async (): Promise<string> => freshFolder(), "contains no etcd"],
    ["that does not exist", async (): Promise<string> => join(await freshFolder(), "nowhere"), "there is nothing at"],
    [
      "of archives for other systems",
      async (): Promise<string> => {
        const file = join(await freshFolder(), "etcd-v3.5.30-darwin-arm64.zip");
        await writeFile(file, "zip");
        return file;
      },
      "is not an archive for Linux",
    ],
  ])("%s is refused", async (_what, make, words) => {
    const path = await make();
    const error = await failure(() => suppliedSource(path).offers(arch));
    expect(error.code).toBe("E_RELEASE_GIVEN");
    expect(error.message).toContain(words);
    expect(error.details.where).toBe(path);
  });

  test("whose etcd is a script is refused", async () => {
    const folder = await freshFolder();
    await writeFile(join(folder, "etcd"), "#!/bin/sh\nexec /opt/etcd/etcd\n");
    expect((await failure(() => suppliedSource(folder).offers(arch))).code).toBe("E_RELEASE_GIVEN");
  });

  test("that this user cannot read is refused", async () => {
    const parent = await freshFolder();
    await chmod(parent, 0o755);
    const folder = join(parent, "closed");
    await mkdir(folder, { mode: 0o000 });
    const error = await asNobody(() => failure(() => suppliedSource(folder).offers(arch)));
    expect(error.code).toBe("E_RELEASE_GIVEN");
    expect(error.message).toContain("cannot be read by this user");
  });
});

describe("a supplied archive", () => {
  test("is identified by its top folder when it was renamed", async () => {
    const file = join(await freshFolder(), "etcd.tar.gz");
    await writeFile(file, releaseTarball("3.5.30", arch));
    expect(await suppliedSource(file).offers(arch)).toEqual(["3.5.30"]);
    expect(await obtain(file, "3.5.30")).toHaveLength(3);
  });

  test.each(["", "\uFEFF"])("is checked against SHA256SUMS in the same folder, which begins with %j", async (mark) => {
    const folder = await freshFolder();
    const name = `etcd-v3.5.30-linux-${arch}.tar.gz`;
    await writeFile(join(folder, name), releaseTarball("3.5.30", arch));
    await writeFile(join(folder, "SHA256SUMS"), `${mark}${"2".repeat(64)}  ${name}\n`);
    const error = await failure(() => obtain(join(folder, name), "3.5.30"));
    expect(error.code).toBe("E_RELEASE_DIGEST");
    expect(error.details.expected).toContain("SHA256SUMS beside it");
  });

  test("is checked against the digest in quorate's catalogue", async () => {
    const file = join(await freshFolder(), "etcd-v3.6.14-linux-arm64.tar.gz");
    await writeFile(file, releaseTarball("3.6.14", "arm64"));
    const error = await failure(() => obtain(file, "3.6.14", "arm64"));
    expect(error.details.expected).toContain("quorate's catalogue");
  });

  test("has an identity that depends only on its content", async () => {
    const folder = await freshFolder();
    const files = ["a.tar.gz", "b.tar.gz", "c.tar.gz"].map((name) => join(folder, name));
    await writeFile(files[0] ?? "", releaseTarball("3.5.30", arch));
    await symlink(files[0] ?? "", files[1] ?? "");
    await writeFile(files[2] ?? "", releaseTarball("3.5.30", other));
    const [a, b, none] = await Promise.all(files.map(async (file) => suppliedSource(file).identity?.("3.5.30", arch)));
    expect(a).toMatch(/^[0-9a-f]{64}$/);
    expect(b).toBe(a);
    expect(none).toBeUndefined();
  });
});

describe("supplied Debian packages", () => {
  test("must include the client package next to the server package", async () => {
    const folder = await freshFolder();
    const server = join(folder, "etcd-server_3.5.30-2_s390x.deb");
    await writeFile(server, "");
    const error = await failure(() => suppliedSource(server).offers("s390x"));
    expect(error.message).toContain("etcd-client_3.5.30-2_s390x.deb is not beside it");
    await writeFile(join(folder, "etcd-client_3.5.30-2_s390x.deb"), "");
    expect(await suppliedSource(server).offers("s390x")).toEqual(["3.5.30"]);
    expect(await suppliedSource(folder).offers("s390x")).toEqual(["3.5.30"]);
  });
});
