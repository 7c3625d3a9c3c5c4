import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { thisArch } from "../../../src/adapters/release/arch.ts";
import { openRelease } from "../../../src/adapters/release/open-release.ts";
import type { Release, ReleaseFolder } from "../../../src/adapters/release/release.ts";
import type { ReleaseSpec } from "../../../src/cluster-file/release-spec.ts";
import { freshFolder } from "./folders.ts";

export const arch = thisArch();

export async function open(spec: Partial<ReleaseSpec>): Promise<Release> {
  const none = { sources: ["given", "official"] as const, given: undefined, mirror: "http://127.0.0.1:1", suites: [] };
  return openRelease({ ...none, ...spec }, { ...process.env, QUORATE_CACHE: await freshFolder() });
}

/** The versions that the fetched programs print. */
export function versions({ path, binaries }: ReleaseFolder): string[] {
  return binaries.map(
    ({ name }) =>
      execFileSync(join(path, name), [name === "etcd" ? "--version" : "version"], { encoding: "utf8" }).split(
        "\n",
      )[0] ?? "",
  );
}
