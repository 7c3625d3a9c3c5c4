/** The cluster file of a life, and its edits. Pure. */
import { changed, type Changes, type File } from "../edit.ts";
import { hostEdits } from "../host-edits.ts";
import { localEdits } from "../cases.ts";
import type { Seat } from "./life.ts";

interface Paths {
  readonly data?: string;
  readonly wal?: string;
}

type Member = File["members"][number] & { readonly paths?: Paths };

/** The fields that the judge reads. */
export interface LifeFile extends File {
  readonly members: readonly Member[];
  readonly paths?: Paths;
  readonly auth?: { readonly users?: Readonly<Record<string, object>> };
  readonly metrics?: readonly string[];
  readonly service?: {
    readonly user?: string;
    readonly "open-files"?: number;
    readonly environment?: Readonly<Record<string, string>>;
  };
}

export type { Member };

export const clusterName = "life";

/** Every host has these disks beside its root disk. The members may begin on the first one. */
export const disks = { first: "/mnt/first", whole: "/mnt/whole", shared: "/mnt/shared" } as const;

export const edited = (file: LifeFile, changes: Changes): LifeFile => changed(file, changes);

export const memberAt = (name: string, address: string): Member => ({
  name,
  address,
  client: { port: "2379" },
  peer: { port: "2380" },
});

export const urlOf = (member: Member, use: "client" | "peer"): string =>
  `https://${member.address}:${member[use].port}`;

export const dataOf = (file: LifeFile, { paths }: Member): string => paths?.data ?? file.paths?.data ?? "/var/lib/etcd";

export const walOf = (file: LifeFile, { paths }: Member): string | undefined => paths?.wal ?? file.paths?.wal;

/** The edits of `test/edits` that every cluster on hosts must take, in any order. */
export const editNames: readonly string[] = [
  "quota",
  "snapshot-count",
  "environment",
  "min-1.3",
  "metrics",
  "service.open-files",
  "more-names",
  "one-client-port",
  "peer-ports",
];

function usualValue(path: string): string | undefined {
  if (path.endsWith(".client.port")) return "2379";
  return path.endsWith(".peer.port") ? "2380" : undefined;
}

/** Makes the edit, or takes it back if the file has it already. */
export function toggled(file: LifeFile, name: string): LifeFile {
  const { changes } = [...localEdits, ...hostEdits].find(({ id }) => id === name)!;
  const after = edited(file, changes);
  if (JSON.stringify(after) !== JSON.stringify(file)) return after;
  return edited(file, Object.fromEntries(Object.keys(changes).map((path) => [path, usualValue(path)])));
}

export function withPath(file: LifeFile, field: keyof Paths, of: Seat | "all", path: string): LifeFile {
  if (of !== "all") return edited(file, { [`members.${of}.paths.${field}`]: path });
  return edited(file, { [`members.*.paths.${field}`]: undefined, [`paths.${field}`]: path });
}
