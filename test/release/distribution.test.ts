/** @module-tag slow */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parseMadison, upstreamVersion } from "../../src/adapters/release/apt.ts";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { distributionSource } from "../../src/adapters/release/sources/distribution.ts";
import type { Source } from "../../src/adapters/release/sources/source.ts";
import { failure } from "./support/failure.ts";
import { fakeApt, type FakeApt } from "./support/fake-apt.ts";
import { freshFolder } from "./support/folders.ts";

const arch = thisArch();
const foreign = arch === "s390x" ? "arm64" : "s390x";

interface Fixture {
  readonly apt: FakeApt;
  readonly root: string;
  readonly source: Source;
  obtain(version: string, requestedArch?: string): Promise<{ source: string; names: string[] }>;
}

async function setUp(suites: readonly string[], machine = arch): Promise<Fixture> {
  const apt = await fakeApt(machine);
  const root = await freshFolder();
  const source = distributionSource({ root, suites, environment: apt.environment, osRelease: apt.osRelease });
  return {
    apt,
    root,
    source,
    async obtain(version, requestedArch = machine) {
      const into = await freshFolder();
      const origin = await source.obtain({ version, arch: requestedArch, into, progress: () => undefined });
      return { source: origin, names: (await readdir(into)).sort() };
    },
  };
}

describe("the distribution's packages", () => {
  test("are found in apt's lists and downloaded with apt-get", async () => {
    const { apt, source, obtain } = await setUp([]);
    await apt.publish("3.5.99", "1");
    expect(await source.offers(arch)).toEqual(["3.5.99"]);
    const { source: origin, names } = await obtain("3.5.99");
    expect(names).toEqual(["etcd", "etcdctl", "etcdutl"]);
    expect(origin).toMatch(/^distribution: etcd-client_3\.5\.99-1_\w+\.deb, etcd-server_3\.5\.99-1_\w+\.deb$/);
    expect((await failure(() => obtain("3.5.98"))).code).toBe("E_RELEASE_UNREACHABLE");
  });

  test("are also searched in Debian's newest suite, with the key of the archive", async () => {
    const { apt, root, source } = await setUp([]);
    await apt.publish("3.4.23", "4+b4");
    expect(await source.offers(arch)).toEqual(["3.4.23"]);
    const folder = join(root, "apt", `${arch}-bookworm-sid`);
    expect(await readFile(join(folder, "quorate.sources"), "utf8")).toBe(`Types: deb
URIs: ${apt.mirror}/
Suites: bookworm sid
Components: main
Targets: Packages
PDiffs: no
Signed-By: /usr/share/keyrings/debian-archive-keyring.gpg
`);
    const updates = (await apt.calls()).filter((call) => call.startsWith("apt-get update"));
    expect(updates).toEqual([expect.stringContaining(`-c ${join(folder, "apt.conf")}`)]);
  });

  test("are searched in the configured suites instead", async () => {
    const { apt, root, source } = await setUp(["trixie", "bookworm"]);
    await source.offers(arch);
    const sources = join(root, "apt", `${arch}-bookworm-trixie`, "quorate.sources");
    expect(await readFile(sources, "utf8")).toContain("Suites: bookworm trixie\n");
    await source.offers(arch);
    expect((await apt.calls()).filter((call) => call.startsWith("apt-get update"))).toHaveLength(1);
  });

  test("for another architecture come from the lists of that architecture", async () => {
    const { apt, root, source, obtain } = await setUp([], foreign);
    await apt.publish("3.5.97", "1");
    expect(await source.offers(foreign)).toEqual(["3.5.97"]);
    expect((await obtain("3.5.97", foreign)).names).toContain("etcd");
    const settings = join(root, "apt", `${foreign}-bookworm-sid`, "apt.conf");
    expect(await readFile(settings, "utf8")).toContain(`APT::Architecture "${foreign}";`);
  });

  test("are listed for concurrent callers without concurrent updates of the same lists", async () => {
    const { apt, source } = await setUp([]);
    await apt.publish("3.5.99", "1");
    expect(await Promise.all([source.offers(arch), source.offers(arch)])).toEqual([["3.5.99"], ["3.5.99"]]);
    const updates = (await apt.calls()).filter((call) => /^apt-get update|^updated/.test(call));
    expect(updates.map((call) => call.split(" ")[0])).toEqual(["apt-get", "updated", "apt-get", "updated"]);
  });

  test("are refused when their digest differs from quorate's catalogue", async () => {
    const { apt, obtain } = await setUp([], "amd64");
    await apt.publish("3.5.16", "4");
    const error = await failure(() => obtain("3.5.16"));
    expect(error.details.expected).toMatch(/^SHA-256 [0-9a-f]{64} \(quorate's catalogue\)$/);
  });
});

describe("a machine without usable packages", () => {
  test("reports that apt-get is not installed", async () => {
    const environment = { PATH: await freshFolder() };
    const source = distributionSource({ root: await freshFolder(), suites: ["sid"], environment });
    expect((await failure(() => source.offers(arch))).message).toBe("apt-get is not installed");
  });

  test("reports an unreachable archive without waiting for apt's retries", async () => {
    const { apt, source, obtain } = await setUp(["sid"]);
    await apt.closeNetwork();
    for (const work of [() => source.offers(arch), () => obtain("3.4.23")]) {
      expect((await failure(work)).message).toMatch(/^127\.0\.0\.1:\d+ cannot be reached: ECONNREFUSED$/);
    }
    expect((await apt.calls()).filter((call) => !call.includes("indextargets"))).toEqual([]);
  });

  test("does not check the connection itself when apt uses a proxy", async () => {
    const { apt, source } = await setUp(["sid"]);
    await apt.publish("3.5.99", "1");
    await apt.closeNetwork();
    await apt.replace("apt-config", `echo 'Acquire::http::Proxy "http://proxy.example:3142";'`);
    expect(await source.offers(arch)).toEqual(["3.5.99"]);
  });

  test("reports that apt has no archive of the distribution", async () => {
    const { apt, source } = await setUp([]);
    await apt.replace("apt-get", "echo 'bookworm extra http://tool.example/'; echo 'bookworm main cdrom:[Debian]/'");
    expect((await failure(() => source.offers(arch))).message).toContain("name no archive of this distribution");
  });

  test("reports apt's error when an update fails, unless there are earlier lists", async () => {
    const { apt, source } = await setUp(["sid"]);
    const own = await readFile(join(apt.osRelease, "..", "bin", "apt-get"), "utf8");
    const broken = "echo 'W: Some index files failed' >&2; echo 'E: Could not resolve host' >&2; exit 100";
    await apt.replace("apt-get", own.replace("#!/bin/sh\n", "").replace(/update\) .*;;/, `update) ${broken};;`));
    expect((await failure(() => source.offers(arch))).message).toContain("(exit 100): E: Could not resolve host");
    await apt.replace("apt-cache", "echo 'etcd-server | 3.4.23-4 | x'; echo 'etcd-client | 3.4.23-4 | x'");
    expect(await source.offers(arch)).toEqual(["3.4.23"]);
  });

  test("names the searched suites when none has the version", async () => {
    const { apt, obtain } = await setUp(["sid", "trixie"]);
    await apt.publish("3.4.23", "4");
    expect((await failure(() => obtain("3.6.14"))).message).toBe(
      `no package of etcd 3.6.14 for ${arch} in bookworm, sid, trixie`,
    );
  });
});

test("pairs server packages with client packages of the same etcd version", () => {
  const text = `etcd-server |   3.5.30-2 | http://m.example/debian sid/main amd64 Packages
etcd-server | 3.4.23-4+b4 | http://m.example/debian bookworm/main amd64 Packages
etcd-server | 3.6.0~rc1-1 | http://m.example/debian experimental/main amd64 Packages
etcd-client |   3.5.30-2 | http://m.example/debian sid/main amd64 Packages
etcd-client | 3.4.23-4+b5 | http://m.example/debian bookworm/main amd64 Packages
`;
  expect(parseMadison(text)).toEqual([
    { version: "3.5.30", server: "3.5.30-2", client: "3.5.30-2" },
    { version: "3.4.23", server: "3.4.23-4+b4", client: "3.4.23-4+b5" },
  ]);
  expect(parseMadison("N: Unable to locate package etcd-server\n")).toEqual([]);
});

test.each([
  ["3.5.30-2", "3.5.30"],
  ["3.4.23-4+b4", "3.4.23"],
  ["3.3.25+dfsg-6+b6", "3.3.25"],
  ["3.4.30-1ubuntu0.24.04.2", "3.4.30"],
  ["1:3.5.16-4", "3.5.16"],
  ["3.6.0~rc1-1", undefined],
  ["3.5", undefined],
])("package version %s contains etcd %s", (packageVersion, version) => {
  expect(upstreamVersion(packageVersion)).toBe(version);
});
