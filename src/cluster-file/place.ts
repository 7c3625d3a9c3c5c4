/** Where a member's process and files are. Types only. */
import type { HostSpec } from "./spec.js";
import type { ContainerPlace, EngineAccess } from "./workload.js";

export type Place = OwnProcessPlace | OwnUnitPlace | UnitPlace | StaticPodPlace | ContainerPlace | NoPlace;

export interface OwnProcessPlace {
  readonly kind: "process";
}

export interface OwnUnitPlace {
  readonly kind: "own-unit";
  readonly machine: HostSpec;
}

/** A unit of systemd that somebody else has written. quorate stops and starts it, and writes none of its files. */
export interface UnitPlace {
  readonly kind: "unit";
  readonly machine: HostSpec;
  /** Without .service. */
  readonly unit: string;
  /** Its flags without dashes, with the machine's paths. */
  readonly settings: Readonly<Record<string, string>>;
  readonly version: string | undefined;
  /** The path of etcd on the machine. A unit that runs a container has none. */
  readonly program?: string | undefined;
  readonly container?: UnitContainer | undefined;
}

export interface UnitContainer {
  readonly program: EngineAccess["program"];
  readonly name: string | undefined;
  readonly image: string;
}

export interface StaticPodPlace {
  readonly kind: "static-pod";
  readonly machine: HostSpec;
  readonly manifest: string;
}

/** Only the member's API is reached. */
export interface NoPlace {
  readonly kind: "none";
}
