/** States. Each has a word and a sign besides its colour. */
import type { ComponentChildren } from "preact";
import type { FleetRow, MemberState, ProblemView, QuorumState, Refusal } from "../../web/protocol.ts";
import { bytes } from "../format.ts";
import { t, type Word } from "../words.ts";
import { Message } from "./layout.tsx";

const tones: Readonly<Record<"good" | "warn" | "bad", readonly Word[]>> = {
  good: [
    "healthy",
    "done",
    "proven",
    "held",
    "kept",
    "equal",
    "matches the file",
    "reachable",
    "valid",
    "no alarms",
    "ready",
    "resolved",
    "on",
    "usable",
    "would work",
  ],
  warn: [
    "slow",
    "at risk",
    "degraded",
    "warning",
    "interrupted",
    "unfinished",
    "inconclusive",
    "differs from the file",
    "expires soon",
    "no leader",
    "paused",
    "being repaired",
    "being changed",
    "needs a person",
    "resolved with a loss",
    "not applied",
    "left to a person",
    "not fully tried",
    "little disk space",
    "near the quota",
  ],
  bad: [
    "down",
    "worse",
    "damaged",
    "unhealthy",
    "rejects writes",
    "critical",
    "failed",
    "violated",
    "broken",
    "differ",
    "refused",
    "overdue",
    "unreachable",
    "expired",
    "not ready",
    "unusable",
    "would not work",
    "no quorum",
    "very slow",
    "disk full",
    "disk read-only",
  ],
};
export const signs = { good: "✓", warn: "▲", bad: "✕", dim: "○" } as const;

export const toneOf = (state: Word) =>
  (["good", "warn", "bad"] as const).find((tone) => tones[tone].includes(state)) ?? "dim";

export const Status = ({ is }: { is: Word }) => (
  <span class={`status ${toneOf(is)}`}>
    <span aria-hidden="true">{signs[toneOf(is)]} </span>
    {t(is)}
  </span>
);

export const Notice = (props: {
  is: Word;
  message: string;
  next?: string | undefined;
  children?: ComponentChildren;
}) => (
  <div class={`notice ${toneOf(props.is)}`}>
    <p>
      <Status is={props.is} /> <Message text={props.message} />
    </p>
    {props.children}
    {props.next && (
      <p>
        <span class="dim">{t("Next")}:</span> <Message text={props.next} />
      </p>
    )}
  </div>
);

const severities = { refuse: "refused", degraded: "degraded", warn: "warning" } as const;

export const problemNotice = ({ severity, code, member, message, next }: ProblemView) => (
  <Notice is={severities[severity]} message={`${member ? `${member}: ` : ""}${message} (${code})`} next={next} />
);

export const failureNotice = (failure: Refusal | undefined) =>
  failure && (
    <div role="alert">
      <Notice is="failed" message={`${failure.message}${failure.code && ` (${failure.code})`}`} next={failure.next} />
    </div>
  );

export const diskWords = { low: "little disk space", full: "disk full", "read-only": "disk read-only" } as const;

/** The free space of each disk, with what is wrong with it. */
export const freeDiskOf = ({ host }: MemberState): ComponentChildren =>
  host?.disks?.map(({ holds, freeBytes, state }) => (
    <div>
      {holds === "wal" && "WAL: "}
      {bytes(freeBytes)} {state !== "enough" && <Status is={diskWords[state]} />}
    </div>
  ));

export const healthOf = ({ healthy, readOnly, unseen, role, follows, host }: MemberState): Word => {
  if (unseen !== undefined) return "not seen";
  if (healthy === undefined) return "unknown";
  if (readOnly === true) return "rejects writes";
  if (healthy) return host?.disks?.some(({ state }) => state !== "enough") === true ? "at risk" : "healthy";
  // A survivor without a quorum runs and has its data, unlike the members that it waits for.
  return role !== "silent" && follows === undefined ? "no leader" : "unhealthy";
};

export const roleOf = ({ role }: MemberState): Word => (role === "silent" ? "not responding" : role);

/** Under an alarm the members still serve reads, but for most clients that is an outage. */
export const clusterHealthOf = ({ health, alarms = [] }: Pick<FleetRow, "health" | "alarms">): Word =>
  health === "degraded" && alarms.length > 0 ? "rejects writes" : health;

export const readinessOf = ({ apiServer }: MemberState): Word => {
  if (apiServer?.ready === undefined) return "unknown";
  return apiServer.ready ? "ready" : "not ready";
};

export const quorumText = ({ live, answering = live, voters, needed, spare }: QuorumState): string =>
  spare < 0
    ? t("{0} of {1} voters, {2} needed", answering, voters, needed) +
      (answering < needed ? "" : `; ${t("none serves")}`)
    : t("{0} of {1} voters, {3} to spare", live, voters, needed, spare);

export const driftStatus = (drifted: boolean) => <Status is={drifted ? "differs from the file" : "matches the file"} />;
