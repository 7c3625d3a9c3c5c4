/** The etcd that members which were found run, for trials on this machine. So a repair needs no download. */
import { createWriteStream } from "node:fs";
import { mkdir } from "node:fs/promises";
import { join, posix } from "node:path";
import { pipeline } from "node:stream/promises";
import type { Host } from "../adapters/host/host.ts";
import { filesIn, streamFile } from "../adapters/host/stream-file.ts";
import type { Secret } from "../adapters/pki/secret.ts";
import type { MemberPrograms } from "../adapters/release/for-proof.ts";
import { programsIn, type EtcdPrograms } from "../adapters/release/on-path.ts";
import { workFolder, type WorkFolder } from "../base/files/work-folder.ts";
import type { Connection } from "../cluster-file/connection.ts";
import type { UnitContainer } from "../cluster-file/place.ts";
import type { HostSpec } from "../cluster-file/spec.ts";
import { openBareHost } from "./open-hosts.ts";

type Source = { readonly machine: HostSpec } & (
  | { readonly directory: string }
  | Pick<UnitContainer, "program" | "image">
);

/** Nothing is read before `find`. @returns undefined where no member's program can be reached */
export function openMemberPrograms(
  connection: Connection,
  sudoPassword?: (host: string) => Promise<Secret>,
): (MemberPrograms & { close(): Promise<void> }) | undefined {
  const sources = sourcesOf(connection);
  if (sources.length === 0) return undefined;
  let work: Promise<WorkFolder> | undefined;
  async function read(source: Source, index: number): Promise<EtcdPrograms | undefined> {
    const { machine } = source;
    if (machine.kind === "local" && "directory" in source) return programsIn(source.directory);
    const copy = join((await (work ??= workFolder())).path, String(index));
    const host = openBareHost(machine.kind === "ssh" ? machine.host : "this machine", machine, sudoPassword);
    await mkdir(copy);
    await copyPrograms(host, source, copy).finally(() => host.close());
    return programsIn(copy);
  }
  const readings: Promise<EtcdPrograms | undefined>[] = [];
  return {
    areOnThisMachine: sources.every(({ machine }) => machine.kind === "local"),
    async find(fits) {
      for (const [index, source] of sources.entries()) {
        const programs = await (readings[index] ??= read(source, index));
        if (programs !== undefined && fits(programs)) return programs;
      }
      return undefined;
    },
    close: async () => (await work?.catch(() => undefined))?.remove(),
  };
}

function sourcesOf({ machines, workload }: Connection): Source[] {
  const ofUnits = (machines?.members ?? []).flatMap(({ place }): Source[] => {
    const { machine, container, program } = place;
    if (container !== undefined) return [{ machine, program: container.program, image: container.image }];
    return program === undefined ? [] : [{ machine, directory: posix.dirname(program) }];
  });
  const ofEngines = (workload?.members ?? []).flatMap(({ place, image }): Source[] =>
    place.kind === "engine"
      ? [{ machine: place.engine.ssh ?? { kind: "local" }, program: place.engine.program, image }]
      : [],
  );
  return [...ofUnits, ...ofEngines];
}

async function copyPrograms(host: Host, source: Source, to: string): Promise<void> {
  if ("directory" in source) return copyFrom(host, source.directory, to);
  let unpacked: string | undefined;
  await host.act([{ do: "unpack-programs", ...source, answer: (path) => (unpacked = path) }]);
  if (unpacked === undefined) return;
  const path = unpacked;
  await copyFrom(host, path, to).finally(() => host.act([{ do: "remove", path }]));
}

/** Bytes. etcd has 25 MB, and 60 with its symbols. */
const largestProgram = 256 * 2 ** 20;

async function copyFrom(host: Host, directory: string, to: string): Promise<void> {
  const sizes = await filesIn(host, directory);
  for (const name of ["etcd", sizes.has("etcdutl") ? "etcdutl" : "etcdctl"]) {
    if ((sizes.get(name) ?? Infinity) > largestProgram) return;
    await pipeline(streamFile(host, posix.join(directory, name)), createWriteStream(join(to, name), { mode: 0o700 }));
  }
}
