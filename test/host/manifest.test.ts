import { createHash } from "node:crypto";
import { appendFile, chmod, mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Host } from "../../src/adapters/host/host.ts";
import { manifestDigest, parseManifest } from "../../src/adapters/host/manifest.ts";
import { localTrial, type LocalTrial } from "./local-trial.ts";

const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

describe("manifestDigest", () => {
  it("does not depend on order", () => {
    const [a, b] = [
      { name: "etcd", sha256: sha256("1") },
      { name: "etcdctl", sha256: sha256("2") },
    ];
    expect(manifestDigest([a, b])).toBe(manifestDigest([b, a]));
  });

  it("depends on every name and digest", () => {
    const digests = [
      manifestDigest([{ name: "etcd", sha256: sha256("1") }]),
      manifestDigest([{ name: "etcdctl", sha256: sha256("1") }]),
      manifestDigest([{ name: "etcd", sha256: sha256("2") }]),
      manifestDigest([]),
    ];
    expect(new Set(digests).size).toBe(4);
  });
});

it.each(["", "nonsense", `${sha256("x")} 1 2`, `${sha256("x")} 1 2 ../etcd`, `${sha256("x")} -1 2 etcd`])(
  "rejects %j as a manifest",
  (text) => {
    expect(parseManifest(text)).toBeUndefined();
  },
);

describe("a sealed release", () => {
  let trial: LocalTrial;
  let host: Host;
  let path: string;
  const releaseState = async (): Promise<string | undefined> =>
    (await trial.observe(host, { releases: [path] })).releases[path];

  beforeEach(async () => {
    trial = await localTrial();
    host = trial.open();
    path = join(trial.folder, "etcd-v3.5.30");
    await mkdir(path);
    await writeFile(join(path, "etcd"), "server", { mode: 0o755 });
    await host.act([trial.put("etcd-v3.5.30/etcdctl", "client", "0755"), { do: "seal-release", path }]);
  });
  afterEach(async () => {
    await trial.remove();
  });

  it("has the digest that the planner computes, for new and for existing binaries", async () => {
    expect(await releaseState()).toBe(
      manifestDigest([
        { name: "etcd", sha256: sha256("server") },
        { name: "etcdctl", sha256: sha256("client") },
      ]),
    );
  });

  it("lists digest and size of each binary in its manifest", async () => {
    const lines = (await readFile(join(path, "manifest"), "utf8")).trim().split("\n");
    expect(lines.map((line) => line.split(" ").slice(0, 2))).toEqual([
      [sha256("server"), "6"],
      [sha256("client"), "6"],
    ]);
  });

  it("is damaged when the size of a binary changed", async () => {
    await appendFile(join(path, "etcd"), "x");
    expect(await releaseState()).toBe("damaged");
  });

  it("is damaged when a binary was replaced by one of the same size", async () => {
    await writeFile(join(path, "etcd"), "SERVER");
    expect(await releaseState()).toBe("damaged");
  });

  it("is damaged when a binary cannot be executed", async () => {
    await chmod(join(path, "etcd"), 0o644);
    expect(await releaseState()).toBe("damaged");
  });

  it("can be sealed again", async () => {
    await writeFile(join(path, "etcd"), "SERVER");
    await host.act([{ do: "seal-release", path }]);
    expect(await releaseState()).toBe(
      manifestDigest([
        { name: "etcd", sha256: sha256("SERVER") },
        { name: "etcdctl", sha256: sha256("client") },
      ]),
    );
  });

  it("cannot be sealed without binaries", async () => {
    await mkdir(join(trial.folder, "empty"));
    await expect(host.act([{ do: "seal-release", path: join(trial.folder, "empty") }])).rejects.toMatchObject({
      code: "E_HOST_COMMAND",
    });
  });
});
