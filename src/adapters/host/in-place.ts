/** What is observed of a member whose definition is its owner's, so that quorate repairs it in place. Types only. */

/** The owner starts the member also without its data. These show whether it has bootstrapped an empty cluster. */
export interface DataAge {
  /** When the member's data was created, and its marker written: milliseconds since the epoch, by the host's clock. */
  readonly dataSince: number | undefined;
  readonly markedAt: number | undefined;
  /** Its data is known to come from a snapshot. */
  readonly isRestored?: boolean;
}

/** What quorate does to a member. A helper is a second container on the volume of a member that runs. */
export type Disturbance =
  /** After a final stop, quorate does not start the member again. After a brief one, it does so at once. */
  | { readonly kind: "stop"; readonly isFinal?: boolean; readonly isBrief?: boolean }
  | { readonly kind: "start" | "kill" | "helper" }
  /** `seconds` is the longest time for which it lasts. */
  | { readonly kind: "freeze" | "cut"; readonly seconds: number };

/** What a member's place does in answer to a disturbance. `setOff` says which disturbance has which effect. */
export type StopEffect =
  /** kubelet stops and starts a member whose liveness probe has failed for `seconds`, at the earliest. */
  | { readonly kind: "probe"; readonly seconds: number; readonly mayNeedQuorum: boolean }
  /** systemd's WatchdogSec or Podman's health check ends a member that is not responding for `seconds`, at the earliest. */
  | { readonly kind: "watchdog"; readonly by: "systemd" | "Podman"; readonly seconds: number }
  /** The pod's SELinux level is unknown. The last container to start, its own or a helper, takes the volume for itself. */
  | { readonly kind: "relabel" }
  /** Only the running member has told its SELinux level, so the effect is "relabel" once it has crashed. */
  | { readonly kind: "drawn-level" }
  /** These units run, and systemd stops them too. quorate starts them with the member, unless the stop is final. */
  | {
      readonly kind: "dependents";
      readonly units: readonly string[];
      /** Those that no way to stop the member can spare, because of BindsTo=. */
      readonly bound?: readonly string[];
      /** Those that depend on it only through another unit, and can stay when that one stops. */
      readonly distant?: readonly string[];
    }
  /** kubelet may delay the pod's next start for long, which quorate avoids by naming its image by digest. */
  | { readonly kind: "back-off" }
  /** kubelet may delay the pod's next start by this much, under every name that its image has. */
  | { readonly kind: "held-back"; readonly heldSeconds: number }
  /** The engine removes the container, and nothing creates another. */
  | { readonly kind: "removal" }
  /** The pod's preStop hook runs, and quorate does not know what it does. */
  | { readonly kind: "hook" }
  /** The preStop hook of Bitnami's charts would remove the member. quorate keeps it from that. */
  | { readonly kind: "removing-hook" }
  /** The StatefulSet has a newer template, and replaces its pods as soon as they are ready. */
  | { readonly kind: "rollout"; readonly set: string; readonly namespace: string };

/** What lies in the directories in which a start script may keep notes. */
export interface BesideData {
  /** By directory. One that is missing or too large has no entry. */
  readonly names: Readonly<Record<string, readonly string[]>>;
  /** The files that are empty or hold only one number, by path. */
  readonly texts: Readonly<Record<string, string>>;
}
