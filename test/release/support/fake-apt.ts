/**
 * Fake apt programs, for a machine whose package archive is a folder. They log every call, so that a test can check
 * which calls were made.
 */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { architecture } from "../../../src/adapters/release/arch.ts";
import { freshFolder, putProgram } from "./folders.ts";
import { openSite } from "./site.ts";
import { tar } from "./tarball.ts";
import { tinyBinary } from "./tiny-elf.ts";

export interface FakeApt {
  readonly environment: NodeJS.ProcessEnv;
  readonly osRelease: string;
  /** URL of the machine's archive. The port accepts connections. */
  readonly mirror: string;
  /** Closes the port of the archive. */
  closeNetwork(): Promise<void>;
  /** Adds a release to the archive. It is in the lists after the next update. */
  publish(version: string, revision: string): Promise<void>;
  /** Every call, one per line. */
  calls(): Promise<readonly string[]>;
  /** Replaces one of the programs. */
  replace(program: string, script: string): Promise<void>;
}

export async function fakeApt(arch: string): Promise<FakeApt> {
  const folder = await freshFolder();
  const site = await openSite();
  let closed: Promise<void> | undefined;
  const closeNetwork = (): Promise<void> => (closed ??= site.close());
  onTestFinished(closeNetwork);
  const mirror = site.base.replace("/releases", "/debian");
  const [bin, pool, log] = ["bin", "pool", "calls"].map((name) => join(folder, name)) as [string, string, string];
  const debian = architecture(arch).debian;
  await mkdir(pool);
  await writeFile(log, "");
  await writeFile(join(pool, "lists"), "");
  await writeFile(join(folder, "os-release"), "ID=debian\nVERSION_CODENAME=bookworm\n");
  const lists = `for word; do
  [ "$before" = -c ] && lists=\${word%apt.conf}lists
  before=$word
done`;
  const logged = (name: string): string => `echo "${name} $*" >> ${log}`;
  await putProgram(bin, "apt-config", "exit 0");
  await putProgram(bin, "apt-cache", `${logged("apt-cache")}; ${lists}; cat "$lists" 2>/dev/null; exit 0`);
  await putProgram(
    bin,
    "apt-get",
    `${logged("apt-get")}; ${lists}
case "$1" in
indextargets) echo "bookworm main ${mirror}/"; echo "tool extra http://tool.example/";;
update) cp ${pool}/lists "$lists"; sleep 0.1; echo "updated" >> ${log};;
download)
  for word; do case "$word" in etcd-*=*)
    name="\${word%%=*}_\${word#*=}_${debian}.deb"
    [ -f ${pool}/"$name" ] || { echo "E: Failed to fetch ${mirror}/$name 404 Not Found" >&2; exit 100; }
    cp ${pool}/"$name" .;; esac; done;;
esac`,
  );
  await putProgram(bin, "dpkg-deb", 'exec cat "$2"');
  return {
    environment: { PATH: `${bin}:/usr/bin:/bin` },
    osRelease: join(folder, "os-release"),
    mirror,
    closeNetwork,
    async publish(version, revision) {
      const parts = {
        "etcd-server": version.startsWith("3.4.") ? ["etcd"] : ["etcd", "etcdutl"],
        "etcd-client": ["etcdctl"],
      };
      let listed = await readFile(join(pool, "lists"), "utf8");
      for (const [name, binaries] of Object.entries(parts)) {
        const deb = tar(binaries.map((one) => ({ path: `./usr/bin/${one}`, body: tinyBinary(one, version, arch) })));
        await writeFile(join(pool, `${name}_${version}-${revision}_${debian}.deb`), deb);
        listed += `${name} | ${version}-${revision} | ${mirror} x/main ${debian} Packages\n`;
      }
      await writeFile(join(pool, "lists"), listed);
    },
    calls: async () => (await readFile(log, "utf8")).trim().split("\n"),
    replace: (program, script) => putProgram(bin, program, script),
  };
}
