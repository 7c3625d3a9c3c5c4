/** The one way in which quorate changes an owner's definition: that of a StatefulSet, for a migration. Types only. */
import type { Definition, ServiceManifest, SetManifest } from "../../../../platforms/bitnami/migration/manifests.ts";
import type { CronJobManifest, StartContent } from "../../../../platforms/bitnami/migration/manifests.ts";

export interface SetPod {
  readonly name: string;
  /** undefined while it does not exist, or is being deleted. */
  readonly uid: string | undefined;
  /** It was made from the StatefulSet's present template. */
  readonly isCurrent: boolean;
  readonly isRunning: boolean;
  readonly isReady: boolean;
  /** Why it is not expected to start by waiting. */
  readonly failure: string | undefined;
}

export interface SetReading {
  readonly set: SetManifest;
  /** In the order of their numbers. */
  readonly pods: readonly SetPod[];
  /** The text that `saveRecord` has stored. It may have passwords. */
  readonly record: string | undefined;
}

export interface SetContent extends StartContent {
  /** @returns undefined unless a Secret or a ConfigMap has that file */
  readFile(path: string): Promise<string | undefined>;
}

/** All methods throw QuorateError E_CONTAINER or E_CONTAINER_DENIED. */
export interface SetEditor {
  /** The name of the Secret with the record. */
  readonly recordName: string;
  read(): Promise<SetReading>;
  readContent(): Promise<SetContent>;
  readServices(): Promise<readonly ServiceManifest[]>;
  /** @returns undefined when they cannot be listed */
  readCronJobs(): Promise<readonly CronJobManifest[] | undefined>;
  /** Dry runs of the change, of a pod of it, and of the record. @returns the definition with the server's defaults */
  tryDefinition(set: SetManifest, definition: Definition): Promise<Definition>;
  /** Runs the program of the image on each member's node, in a pod without volumes. @returns the versions it prints */
  tryImage(image: string, program: string): Promise<readonly string[]>;
  /** Fails if the StatefulSet has changed since it was read as `set`. */
  define(set: SetManifest, definition: Definition): Promise<void>;
  saveRecord(text: string): Promise<void>;
  removeRecord(): Promise<void>;
  /** Keeps the stop hook of each running pod from removing its member. */
  blockHooks(): Promise<void>;
  unblockHooks(): Promise<void>;
  /** Only the pod with this UID. It does not wait for its end. */
  deletePod(name: string, uid: string): Promise<void>;
}
