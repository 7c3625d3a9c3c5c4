/** `node write-part.ts RELEASE PART`, which main.ts runs in its namespaces: writes one archive. */
import { pack, writeArchive, type Part } from "../archive.ts";
import { releases } from "../releases.ts";
import { Writer } from "./writer.ts";

/** Each is loaded on demand, since all together take seconds. */
const lives: Readonly<Record<Part, () => Promise<(writer: Writer) => Promise<void>>>> = {
  interface: async () => (await import("./interface.ts")).interfaceOf,
  "one-member": async () => (await import("./one-member.ts")).oneMember,
  "three-members": async () => (await import("./three-members.ts")).threeMembers,
  lineage: async () => (await import("./locations.ts")).lineage,
  locations: async () => (await import("./locations.ts")).locations,
  requests: async () => (await import("./requests.ts")).requests,
  parted: async () => (await import("./team.ts")).parted,
  team: async () => (await import("./team.ts")).team,
  "adopted-unit": async () => (await import("./units.ts")).adoptedUnit,
  "owners-unit": async () => (await import("./units.ts")).ownersUnit,
  docker: async () => (await import("./volumes.ts")).inDocker,
  pods: async () => (await import("./volumes.ts")).inPods,
  migration: async () => (await import("./migration.ts")).migration,
  delivered: async () => (await import("./delivered.ts")).delivered,
};

const release = releases.find(({ name }) => name === process.argv[2])!;
const part = process.argv[3] as Part;
const writer = new Writer(release, part);
// The release's modules read these two from this process.
Object.assign(process.env, { QUORATE_CACHE: writer.env["QUORATE_CACHE"], QUORATE_FIND: "off" });
try {
  await writer.begin();
  const life = await lives[part]();
  await life(writer);
  writeArchive(release, part, pack(writer.copies), writer.stages);
} finally {
  await writer.leave();
}
