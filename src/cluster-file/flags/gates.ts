/**
 * Feature gates. etcd 3.6 and later set them with `feature-gates: InitialCorruptCheck=true`; earlier versions have a
 * separate flag for some of them. From server/features/etcd_features.go of 3.6.14 and 3.7.1.
 */
import { compareVersions } from "../../base/versions/versions.ts";

interface Gate {
  /** The flag with the same effect in versions before 3.6. */
  readonly flag?: string;
  /** First version with the gate. */
  readonly since: string;
}

const gates: Readonly<Record<string, Gate>> = {
  AllAlpha: { since: "3.6.0" },
  AllBeta: { since: "3.6.0" },
  CompactHashCheck: { flag: "experimental-compact-hash-check-enabled", since: "3.6.0" },
  FastLeaseKeepAlive: { since: "3.7.0" },
  InitialCorruptCheck: { flag: "experimental-initial-corrupt-check", since: "3.6.0" },
  LeaseCheckpoint: { flag: "experimental-enable-lease-checkpoint", since: "3.6.0" },
  LeaseCheckpointPersist: { flag: "experimental-enable-lease-checkpoint-persist", since: "3.6.0" },
  PriorityRequest: { since: "3.7.0" },
  SetMemberLocalAddr: { since: "3.6.0" },
  StopGRPCServiceOnDefrag: { flag: "experimental-stop-grpc-service-on-defrag", since: "3.6.0" },
  TxnModeWriteWithSharedBuffer: { flag: "experimental-txn-mode-write-with-shared-buffer", since: "3.6.0" },
};

const byFlag: ReadonlyMap<string, string> = new Map(
  Object.entries(gates).flatMap(([name, { flag }]) => (flag === undefined ? [] : [[flag, name] as const])),
);

/** The gate that replaced a flag. */
export const gateOfFlag = (flag: string): string | undefined => byFlag.get(flag);

/** The flag that a gate replaced. */
export const flagOfGate = (gate: string): string | undefined => gates[gate]?.flag;

/** The gates that a version has; none before 3.6. */
export function gatesOf(version: string): string[] {
  return Object.entries(gates).flatMap(([name, { since }]) => (compareVersions(version, since) >= 0 ? [name] : []));
}

export interface ReadGates {
  readonly set: readonly (readonly [gate: string, value: "true" | "false"])[];
  /** Parts that are not of the form NAME=true or NAME=false. */
  readonly unreadable: readonly string[];
}

/** The values that Go's strconv.ParseBool accepts. */
const truths: Readonly<Record<string, "true" | "false">> = {
  ...{ "1": "true", t: "true", T: "true", TRUE: "true", true: "true", True: "true" },
  ...{ "0": "false", f: "false", F: "false", FALSE: "false", false: "false", False: "false" },
};

/** The value of a boolean flag; undefined: etcd would not start with it. */
export const booleanOf = (value: string): "true" | "false" | undefined =>
  Object.hasOwn(truths, value) ? truths[value] : undefined;

/** The last value of a gate counts (pkg/featuregate Set). @param text as etcd reads it: `A=true,B=false` */
export function readGates(text: string): ReadGates {
  const set = new Map<string, "true" | "false">();
  const unreadable: string[] = [];
  for (const part of text.split(",").map((one) => one.trim())) {
    if (part === "") continue;
    const [name = "", value = "", ...more] = part.split("=").map((one) => one.trim());
    const truth = booleanOf(value);
    if (truth === undefined || name === "" || more.length > 0) unreadable.push(part);
    else set.set(name, truth);
  }
  return { set: [...set], unreadable };
}

/** Sorted, so that equal sets of gates have equal texts. */
export const writeGates = (set: Readonly<Record<string, string>>): string =>
  Object.entries(set)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${name}=${value}`)
    .join(",");
