/** The expected results of renewing certificates and maintaining the database. */
import { again, byHand, joined, quorate, repeating, withBlank, withFile } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { generally } from "../../base/errors/instructions.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { type Observation, servingIn } from "../observe/observation.ts";
import { deviates, notSeen, type Deviation, transient } from "./deviation.ts";
import type { Evidence, Expectation } from "./expectation.ts";

export function renewalDeviations({ spec, only }: Expectation, { trust, hosts }: Observation): Deviation[] {
  return spec.members.flatMap(({ name }): Deviation[] => {
    if (only?.includes(name) === false) return [];
    if (hosts[name]?.reach !== "reachable") return [notSeen(name, "new certificates", "its host cannot be reached")];
    const certificates = trust[name];
    if (certificates?.superseded !== undefined)
      return [{ ...deviates(name, "the supplied certificates", "others"), remedies: [byHand`run ${quorate("up")}`] }];
    if (certificates?.state !== "renewal-due" || certificates.renewable === false) return [];
    return [deviates(name, "new certificates", "certificates that are due for renewal")];
  });
}

export const compactionDeviations = (
  { compactTo }: Expectation<Connection>,
  { uncompacted = {} }: Evidence,
): Deviation[] =>
  Object.entries(uncompacted).map(([name, answer]) =>
    answer === "unknown"
      ? notSeen(name, `no history before revision ${compactTo ?? ""}`, "it did not answer")
      : deviates(name, `no history before revision ${compactTo ?? ""}`, "older revisions"),
  );

export const unreadableDeviations = ({ unreadable = {} }: Evidence): Deviation[] =>
  Object.entries(unreadable).map(([name, why]) => ({
    ...notSeen(name, "keys that can be read", why),
    unreadable: true,
    remedies: [byHand`run ${quorate("doctor")}, and check that your keys are there`],
  }));

export function keyDeviations({ unwritten = [] }: Pick<Evidence, "unwritten">): Deviation[] {
  if (unwritten === "unknown") return [transient(notSeen(undefined, "the written keys", "no member listed them"))];
  if (unwritten.length === 0) return [];
  const found = `${unwritten.length} with another value or lease, or expired: ${unwritten.slice(0, 3).join(", ")}`;
  return [
    {
      ...deviates(undefined, "the written keys", found),
      ...generally(repeating`run the same command again to see each difference`),
    },
  ];
}

export const dataDeviations = ({ differing = [] }: Evidence): Deviation[] =>
  differing.map((name) => ({
    ...deviates(name, "the data that the majority has", "other data"),
    remedies: [byHand`run ${quorate("rebuild", name)}`],
  }));

/** Defragmenting is worth a pause if more than this percentage of a file is free, and the file is larger (bytes). */
const freeShare = 45n;
const smallFile = 100n * 1024n * 1024n;

/** The operator's threshold only excuses a file: under writes, even a new one may exceed a low threshold. */
export const fragmentDeviations = ({ threshold }: Expectation<Connection>, { etcd }: Observation): Deviation[] =>
  servingIn(etcd).flatMap(({ name, status: { dbSize, dbSizeInUse } }) => {
    const isWithin = (percent: bigint, bytes: bigint): boolean =>
      dbSize <= bytes || (dbSize - dbSizeInUse) * 100n <= dbSize * percent;
    if (isWithin(freeShare, smallFile)) return [];
    if (threshold !== undefined && isWithin(BigInt(threshold.freePercent), BigInt(threshold.sizeBytes))) return [];
    return [deviates(name, "a database file that is mostly in use", `${dbSizeInUse} of ${dbSize} bytes in use`)];
  });

export const unseenFileDeviations = ({ unseen = {} }: Observation): Deviation[] =>
  Object.keys(unseen).map((name) => ({
    ...notSeen(name, "a database file that is mostly in use", "no endpoint leads to it"),
    ...generally(byHand`name an endpoint of this member`, again),
  }));

/** What the operator can do about an alarm, by kind. */
const ends: Readonly<Record<string, readonly Remedy[]>> = {
  CORRUPT: [
    byHand`writes are rejected until the member with wrong data is rebuilt: see ${quorate("hash-check")}`,
    withFile(joined(", then ", byHand`${withBlank(quorate("rebuild", "MEMBER"))}`)),
  ],
  NOSPACE: [{ kind: "recover-space" }],
};

/** Alarms and downgrades that members report. */
export function alarmDeviations({ etcd }: Observation): Deviation[] {
  const serving = servingIn(etcd);
  const raised = new Set(serving.flatMap(({ alarms }) => (alarms === "unknown" ? [] : alarms.map(({ kind }) => kind))));
  const targets = new Set(serving.map(({ status }) => status.downgradeTarget).filter((line) => line !== ""));
  return [
    ...[...raised].map((kind) => ({ ...deviates(undefined, "no alarm", `the alarm ${kind}`), remedies: ends[kind] })),
    ...serving
      .filter(({ alarms }) => alarms === "unknown")
      .map(({ name }) => transient(notSeen(name, "no alarm", "it did not list its alarms"))),
    ...[...targets].map((line) => transient(deviates(undefined, "no open downgrade", `a downgrade to ${line}`))),
  ];
}
