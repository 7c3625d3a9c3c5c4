import { existsSync } from "node:fs";
import { join } from "node:path";
import { testCache } from "../../scripts/test-cache.mjs";

/** The versions whose answers the tests of etcd's protocol and file formats compare. */
export const testedVersions = ["3.4.23", "3.5.30"] as const;

/** One of each minor version. */
export const minorVersions = ["3.4.23", "3.5.30", "3.6.16", "3.7.3"] as const;

/** With an older patch of 3.5, and one from which etcd can be upgraded. scripts/fetch-test-etcd.mjs fetches these. */
export const everyVersion = ["3.4.23", "3.5.16", "3.5.30", "3.5.35", "3.6.16", "3.7.3"] as const;

/** The newest patches. Each must be built, so only a file that calls `needNewestEtcd` has them. */
export const newestVersions = ["3.5.37", "3.6.18", "3.7.5"] as const;

/** The runner fetches them for a file with this call. @throws Error when one is missing */
export const needNewestEtcd = (): void => newestVersions.forEach((version) => etcdFolder(version));

/** The folder with etcd and etcdctl of this version. @throws Error that explains how to get them. */
export function etcdFolder(version: string): string {
  const configured = process.env["QUORATE_TEST_ETCD"];
  const roots = [
    ...(configured === undefined ? [] : [configured]),
    join(testCache, "etcd"),
    join(testCache, "old-etcd"),
  ];
  const folder = roots
    .flatMap((root) => [join(root, version), join(root, version, "usr", "bin")])
    .find((place) => existsSync(join(place, "etcd")));
  if (folder !== undefined) return folder;
  throw new Error(`no etcd ${version} for tests under ${roots.join(", ")}; \`npm run test:all\` fetches it`);
}
