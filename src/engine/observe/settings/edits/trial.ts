/** What a trial of edits is given. Types only. */
import type { DataFact } from "../../../../adapters/host/host.ts";
import type { Directories } from "../directories.ts";
import type { Mount } from "../mounts.ts";
import type { Definition, LoggedStart } from "../reading.ts";
import type { Settings } from "../values.ts";
import type { DefinitionFile } from "./in-memory.ts";

export interface Trial {
  /** All that the definition has, or may be meant to have. */
  readonly files: readonly DefinitionFile[];
  /** What such files would start. It is the reader that has found the member. */
  readonly read: (files: readonly DefinitionFile[]) => ReadDefinition;
  /** Of the program that the next start runs. */
  readonly version: string | undefined;
  /** Oldest first. */
  readonly starts: readonly PastStart[];
  /** Those at which etcd can listen; undefined where they are not the host's. */
  readonly addresses: readonly string[] | undefined;
  /** Whether a file exists, by the path that etcd sees. One that is left out was not looked for. */
  readonly hasFile: Readonly<Record<string, boolean>>;
  readonly places: readonly SeenPlace[];
  /** undefined when no source has the whole list. */
  readonly listed?: readonly ListedMember[] | undefined;
  /** Set while the member serves. What it runs with cannot be a reason for etcd to exit. */
  readonly serving?: { readonly settings: Settings; readonly version: string | undefined } | undefined;
}

export interface ReadDefinition {
  readonly definition: Definition | undefined;
  readonly mounts?: readonly Mount[] | undefined;
  /** A file of variables that the unit needs, and that cannot be read. */
  readonly missingFile?: string | undefined;
}

/** A start that has served, or has made new data, or both. */
export interface PastStart {
  readonly logged: LoggedStart;
  readonly hasServed: boolean;
  readonly isOnNewData: boolean;
}

export interface SeenPlace {
  readonly directories: Directories;
  readonly data: DataFact;
  /** undefined: it has no database. */
  readonly databaseBytes: number | undefined;
}

export interface ListedMember {
  readonly id?: string | undefined;
  readonly name: string;
  readonly peerUrls: readonly string[];
}
