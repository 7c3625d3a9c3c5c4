import { readdir } from "node:fs/promises";
import { createHash } from "node:crypto";
import { describe, expect, onTestFinished, test } from "vitest";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { knownReleases } from "../../src/adapters/release/catalogue.ts";
import { officialSource } from "../../src/adapters/release/sources/official.ts";
import type { Source } from "../../src/adapters/release/sources/source.ts";
import { failure } from "./support/failure.ts";
import { freshFolder } from "./support/folders.ts";
import { openSite, type Site } from "./support/site.ts";
import { releaseTarball } from "./support/tarball.ts";

const arch = thisArch();
const version = "3.5.30";
const name = `etcd-v${version}-linux-${arch}.tar.gz`;
const limits = { bytes: 1 << 24, stall: 10_000, attempts: 2 };

interface Fixture {
  readonly site: Site;
  readonly source: Source;
  obtain(requested?: string, requestedArch?: string): Promise<{ source: string; into: string }>;
}

async function setUp(): Promise<Fixture> {
  const site = await openSite();
  onTestFinished(() => site.close());
  const source = officialSource({ base: `${site.base}/`, limits, environment: {} });
  return {
    site,
    source,
    async obtain(requested = version, requestedArch = arch) {
      const into = await freshFolder();
      const origin = await source.obtain({
        version: requested,
        arch: requestedArch,
        into,
        progress: () => undefined,
      });
      return { source: origin, into };
    },
  };
}

describe("a release from the official site or a mirror", () => {
  test("is checked against SHA256SUMS and unpacked, and the archive is removed", async () => {
    const { site, obtain } = await setUp();
    site.publish(version, name, releaseTarball(version, arch));
    const { source, into } = await obtain();
    expect(source).toBe(`official: ${site.base}/v${version}/${name}`);
    expect((await readdir(into)).sort()).toEqual(["etcd", "etcdctl", "etcdutl"]);
  });

  test(
    "is refused when its digest is wrong, and the error names both digests",
    { tags: ["promise/digests"] },
    async () => {
      const { site, obtain } = await setUp();
      const archive = releaseTarball(version, arch);
      site.publish(version, name, archive, "1".repeat(64));
      const error = await failure(() => obtain());
      expect(error.code).toBe("E_RELEASE_DIGEST");
      expect(error.details.expected).toContain("1".repeat(64));
      expect(error.details.found).toContain(createHash("sha256").update(archive).digest("hex"));
    },
  );

  test(
    "is not downloaded when SHA256SUMS differs from the digest in quorate's catalogue",
    { tags: ["promise/digests"] },
    async () => {
      const { site, obtain } = await setUp();
      const pinned = "etcd-v3.6.14-linux-arm64.tar.gz";
      site.publish("3.6.14", pinned, Buffer.from("another archive"));
      const error = await failure(() => obtain("3.6.14", "arm64"));
      expect(error.code).toBe("E_RELEASE_DIGEST");
      expect(error.details.expected).toContain("quorate's catalogue");
      expect(site.requests).toEqual(["GET v3.6.14/SHA256SUMS"]);
    },
  );

  test("is refused when it is truncated, even if its digest matches", async () => {
    const { site, obtain } = await setUp();
    site.publish(version, name, releaseTarball(version, arch).subarray(0, 200));
    const error = await failure(() => obtain());
    expect(error.code).toBe("E_RELEASE_ARCHIVE");
    expect(error.message).toContain("cut short");
  });

  test("is reported as missing when the site does not have it", async () => {
    const { site, obtain } = await setUp();
    expect((await failure(() => obtain())).message).toBe(`${site.base} has no ${name}`);
    site.publish(version, "etcd-v3.5.30-linux-other.tar.gz", Buffer.from("x"));
    expect((await failure(() => obtain())).message).toBe(`${site.base} has no ${name}`);
  });

  test("fails when the site cannot be reached", async () => {
    const { site, obtain } = await setUp();
    await site.close();
    const error = await failure(() => obtain());
    expect(error.message).toMatch(/^127\.0\.0\.1:\d+ cannot be reached: ECONNREFUSED$/);
  });

  test("names the variable of a proxy that cannot be reached", async () => {
    const { site } = await setUp();
    await site.close();
    const source = officialSource({
      base: site.base,
      environment: { http_proxy: new URL(site.base).origin },
    });
    expect((await failure(() => source.offers("amd64"))).message).toContain("ECONNREFUSED (http_proxy is set)");
  });
});

describe("the versions on the site", () => {
  test("are found by requests for the newest known patches and the ones after them", async () => {
    const { site, source } = await setUp();
    const [newest = "", second = ""] = knownReleases;
    const next = newest.replace(/\d+$/, (patch) => `${Number(patch) + 1}`);
    const afterGap = newest.replace(/\d+$/, (patch) => `${Number(patch) + 3}`);
    for (const one of [newest, next, afterGap, second])
      site.publish(one, `etcd-v${one}-linux-amd64.tar.gz`, Buffer.from("x"));
    expect((await source.offers("amd64")).toSorted()).toEqual([newest, next, second].toSorted());
    expect(await source.offers("arm64")).toEqual([]);
    expect(site.requests.every((request) => request.endsWith("/SHA256SUMS"))).toBe(true);
  });

  test("are unknown when the site returns an error", async () => {
    const { site, source } = await setUp();
    site.fault = (_request, response) => response.writeHead(502).end() !== undefined;
    expect((await failure(() => source.offers("amd64"))).message).toContain("it answered 502");
  });
});
