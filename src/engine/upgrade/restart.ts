/** An upgrade restarts every member, so whatever doctor's judges hold against a restart stands in its way. */
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Diagnosis } from "../diagnosis/diagnosis.ts";
import type { Finding } from "../diagnosis/finding.ts";
import { isOutage } from "../diagnosis/rank.ts";
import type { Draft, SeenUpgrade, UpgradeFinding } from "./check.ts";

/** No judge that matters here needs rates, so the metrics are sampled only briefly. */
export const restartExamination = { sampleMs: 200, hashesAnySize: true } as const;

/** A cluster with a member that fails has none to spare. */
export const againstRestart = ({ findings }: Diagnosis): Finding[] =>
  findings.filter((finding) => isOutage(finding) || finding.breaksRestart === true);

/** A member that has never started is the obstacle `member-unstarted`, and doctor knows it only by its ID. */
export function restartObstacles({ diagnosis, listed = [], certificates }: SeenUpgrade): UpgradeFinding[] {
  const unstarted = listed.filter(({ name }) => name === "").map(({ id }) => id);
  // The check has asked the same rule about the files, and names their paths.
  const rejected = certificates?.faults.map(({ member }) => member) ?? [];
  const isNamed = ({ id, members }: Finding): boolean =>
    members.length > 0 && members.every((one) => (id === "handshake-ruled-out" ? rejected : unstarted).includes(one));
  return (diagnosis === undefined ? [] : againstRestart(diagnosis)).filter((one) => !isNamed(one)).map(asObstacle);
}

/** It keeps doctor's ID and steps. */
export function asObstacle({ id, members, what, symptom, remedies, steps, next, commands }: Finding): UpgradeFinding {
  return { id, members, what: `${what}; ${symptom}`, remedies, steps, next, commands };
}

/** A member with the initial corruption check exits if its hash differs. */
export function uncomparedData({ notSeen }: Diagnosis): Draft[] {
  const why = notSeen.find(({ kind, state }) => kind === "hashes" && state !== "read")?.why;
  if (why === undefined) return [];
  const what = `whether the members have the same data: ${why}`;
  return [
    {
      kind: "unseen",
      id: "hashes",
      members: [],
      what,
      remedies: [byHand`run ${quorate("hash-check")} before the upgrade`],
    },
  ];
}
