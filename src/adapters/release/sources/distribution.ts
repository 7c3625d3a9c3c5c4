/** The distribution's own packages, fetched by apt, which checks the archive's signatures, and unpacked without root. */
import { mkdtemp, readdir } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../../base/errors/errors.ts";
import { openApt, type AptOptions } from "../apt.ts";
import { unpackPackage } from "../archive.ts";
import { discard } from "../binaries.ts";
import { requirePinned } from "../catalogue.ts";
import { digestOf } from "../digest.ts";
import type { Source } from "./source.ts";

export function distributionSource(options: AptOptions): Source {
  return {
    name: "distribution",
    async offers(arch) {
      const { packages } = await openApt(options, arch);
      return packages.map(({ version }) => version);
    },
    async obtain({ version, arch, into, progress }) {
      const apt = await openApt(options, arch);
      const pair = apt.packages.find((one) => one.version === version);
      if (pair === undefined) {
        const message = `no package of etcd ${version} for ${arch} in ${apt.suites.join(", ")}`;
        throw new QuorateError("E_RELEASE_UNREACHABLE", message, { where: "apt" });
      }
      const folder = await mkdtemp(join(into, "packages-"));
      try {
        progress(0, undefined, `downloading the packages of etcd ${version}`);
        await apt.download([`etcd-server=${pair.server}`, `etcd-client=${pair.client}`], folder);
        const names = (await readdir(folder)).filter((name) => name.endsWith(".deb")).sort();
        for (const name of names) {
          requirePinned(name, (await digestOf(join(folder, name))).sha256);
          progress(0, undefined, `unpacking ${name}`);
          await unpackPackage(join(folder, name), into, options.environment);
        }
        return `distribution: ${names.join(", ")}`;
      } finally {
        await discard(folder);
      }
    },
  };
}
