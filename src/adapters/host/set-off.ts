/** Which effects of its place a disturbance of a member sets off, and what quorate does about each. Pure. */
import { adviceWord, again, byHand, joined, namesText, repeating } from "../../base/errors/advice.ts";
import { generally } from "../../base/errors/instructions.ts";
import type { Instructions } from "../../base/errors/remedy.ts";
import type { Disturbance, StopEffect } from "./in-place.ts";

export interface Consequence extends Partial<Instructions> {
  /** "ask" is a warning that a person must have seen, so neither healing nor a schedule goes on. */
  readonly answer: "refuse" | "ask" | "warn";
  /** The member is undefined where the effect concerns the whole cluster. */
  readonly member: string | undefined;
  readonly message: string;
  readonly next: string;
}

type Lapse = Extract<Disturbance, { kind: "freeze" | "cut" }>;

export function setOff(member: string, disturbance: Disturbance, effects: readonly StopEffect[]): Consequence[] {
  return effects.flatMap((effect) => consequenceOf(member, disturbance, effect, effects) ?? []);
}

/** The effects that are left of a stop that spares the listed clients, as `places/systemd/stop.sh` does. */
export function sparingClients(
  effects: readonly StopEffect[],
  disturbance: Disturbance,
  clientUnits: readonly string[],
): readonly StopEffect[] {
  if (disturbance.kind !== "stop" || disturbance.isFinal === true) return effects;
  return effects.flatMap((effect): StopEffect[] => {
    if (effect.kind !== "dependents") return [effect];
    const { units, bound = [], distant = [] } = effect;
    if (!clientUnits.some((unit) => units.includes(`${unit}.service`))) return [effect];
    const stopping = disturbance.isBrief === true ? bound : units.filter((unit) => !distant.includes(unit));
    return stopping.length === 0 ? [] : [{ kind: "dependents", units: stopping }];
  });
}

/** @returns the units that the undo of a kill has to start */
export function dependentsIn(effects: readonly StopEffect[]): string[] {
  return effects.flatMap((effect) => (effect.kind === "dependents" ? effect.units : []));
}

function consequenceOf(
  member: string,
  disturbance: Disturbance,
  effect: StopEffect,
  all: readonly StopEffect[],
): Consequence | undefined {
  switch (disturbance.kind) {
    case "stop":
      return ofStop(member, effect, disturbance.isFinal === true);
    case "start":
      if (effect.kind === "held-back") return holdingBack(member, effect.heldSeconds);
      return effect.kind === "back-off" ? renaming(member) : undefined;
    case "kill":
      return ofKill(member, effect);
    case "freeze":
    case "cut":
      return ofLapse(member, effect, disturbance, all);
    case "helper":
      return effect.kind === "relabel" ? relabelling(member, "a helper would take its volume away from it") : undefined;
  }
}

const nameLevel =
  "set securityContext.seLinuxOptions.level in the pod template, such as s0:c123,c456, and replace the pods one at a time";

const pronounOf = (units: readonly string[]): string => (units.length === 1 ? "it" : "them");

function ofStop(member: string, effect: StopEffect, isFinal: boolean): Consequence | undefined {
  switch (effect.kind) {
    case "dependents":
      return {
        answer: "warn",
        member,
        message: `systemd stops ${namesText(effect.units)} together with ${member}`,
        next: isFinal
          ? `quorate will not start ${pronounOf(effect.units)} again; use systemctl for that`
          : `quorate starts ${pronounOf(effect.units)} again with ${member}`,
      };
    case "hook":
      return {
        answer: "ask",
        member,
        message: `a stop of ${member} runs the preStop hook of its pod`,
        next: "check that the hook does not change the data or the member list",
      };
    case "removing-hook":
      return {
        answer: "warn",
        member: undefined,
        message: "the preStop hook of Bitnami's chart removes a member that is stopped",
        next: "nothing is needed: quorate blocks the hook until the member starts again, by putting a directory in place of member_removal.log",
      };
    case "rollout": {
      const undo = `kubectl -n ${adviceWord(effect.namespace)} rollout undo statefulset/${adviceWord(effect.set)}`;
      return {
        answer: "ask",
        member: undefined,
        message: `a rollout of the StatefulSet ${effect.set} waits, and replaces pods as soon as they are ready`,
        ...generally(
          repeating`if the rollout interrupts this run, run the same command again to continue; if the new pod template has caused the failure, run \`${undo}\` first`,
        ),
      };
    }
    case "removal":
      return removal(member, "stop");
    case "relabel":
      return relabelling(member, "its next start would take the volume away from the helper");
    case "drawn-level":
      return {
        answer: "warn",
        member: undefined,
        message: "the pods name no SELinux level, so a repair is refused once a member has crashed",
        next: nameLevel,
      };
    case "back-off":
    case "held-back":
    case "probe":
    case "watchdog":
      return undefined;
  }
}

/** kubelet runs no hook for a process that has exited. */
function ofKill(member: string, effect: StopEffect): Consequence | undefined {
  if (effect.kind === "removal") return removal(member, "kill");
  if (effect.kind !== "dependents") return undefined;
  return {
    answer: "ask",
    member,
    message: `systemd may stop or restart ${namesText(effect.units)} when ${member} is killed`,
    next: `the host starts ${pronounOf(effect.units)} again with ${member}, also if quorate is killed`,
  };
}

function ofLapse(
  member: string,
  effect: StopEffect,
  lapse: Lapse,
  all: readonly StopEffect[],
): Consequence | undefined {
  if (effect.kind !== "probe" && effect.kind !== "watchdog") return undefined;
  if (effect.seconds > lapse.seconds) return undefined;
  const during = `during a ${lapse.kind} of up to ${lapse.seconds} s`;
  const next = `configure that check to tolerate more than ${lapse.seconds} s without an answer, or choose another drill`;
  if (effect.kind === "watchdog") {
    // The undo of a freeze or a cut starts nothing.
    const check = effect.by === "systemd" ? "systemd's watchdog (WatchdogSec)" : "Podman's health check";
    return { answer: "refuse", member, message: `${check} may kill ${member} ${during}`, next };
  }
  if (lapse.kind === "cut" && !effect.mayNeedQuorum) return undefined;
  const restart = `the liveness probe may restart ${member} ${during}`;
  if (all.some(({ kind }) => kind === "removing-hook"))
    return { answer: "refuse", member, message: `${restart}, and its preStop hook would remove the member`, next };
  const hasHook = all.some(({ kind }) => kind === "hook");
  return {
    answer: "ask",
    member,
    message: hasHook ? `${restart}, which runs its preStop hook` : restart,
    next: `to avoid that, ${next}`,
  };
}

function removal(member: string, cause: "stop" | "kill"): Consequence {
  return {
    answer: "refuse",
    member,
    message: `the container of ${member} was started with --rm, so a ${cause} would delete it`,
    ...generally(byHand`create the container again without --rm, on the same volumes`, joined("; then ", again)),
  };
}

function renaming(member: string): Consequence {
  return {
    answer: "warn",
    member,
    message: `quorate may replace the image's tag by its digest in the pod of ${member}, so that kubelet starts it at once, and not after a back-off of up to five minutes`,
    next: "nothing is needed: the digest names the same image, and the pod shows the image's usual name again once it is replaced",
  };
}

function holdingBack(member: string, seconds: number): Consequence {
  return {
    answer: "warn",
    member,
    message: `this may take up to ${seconds} s longer than expected, since kubelet delays the start of ${member} after its restarts`,
    next: "do not interrupt the run: quorate waits until kubelet starts the member",
  };
}

function relabelling(member: string, harm: string): Consequence {
  return {
    answer: "refuse",
    member,
    message: `the SELinux level of ${member} is unknown, so ${harm}`,
    next: nameLevel,
  };
}
