/** Where a member's process and files are. Types only. */
import type { HostSpec, ServiceSpec } from "./spec.ts";
import type { ContainerPlace, EngineAccess } from "./workload.ts";

export type Place = MachinePlace | ContainerPlace | NoPlace;

/** A shell on the machine reaches the files, and the scripts of a supervisor stop and start the member. */
export interface MachinePlace {
  readonly kind: ServiceSpec["kind"];
  readonly machine: HostSpec;
  /** As it was found, where no single file on the machine says it. Flags without dashes, with the machine's paths. */
  readonly definition?: { readonly settings: Readonly<Record<string, string>>; readonly version: string | undefined };
  /** The path of its owner's etcd on the machine. */
  readonly program?: string | undefined;
  /** The container that its unit runs. */
  readonly container?: UnitContainer | undefined;
}

export interface UnitContainer {
  readonly program: EngineAccess["program"];
  readonly name: string | undefined;
  readonly image: string;
}

/** Only the member's API is reached. */
export interface NoPlace {
  readonly kind: "none";
}
