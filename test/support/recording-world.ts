/** A fake world that records calls and returns predefined results. */
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import type { StepContext } from "../../src/engine/steps/step.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

/**
 * Results by "object.method". A function is called with the URL or host and the arguments of the call. An error is
 * thrown.
 */
export type Answers = Readonly<Record<string, unknown>>;

export const spec = sampleSpec();
const nameAt = (url: string): string => spec.members.find(({ client }) => client.url === url)?.name ?? url;

/** Methods that only read; their calls are not recorded. */
const reads = new Set([
  "status",
  "memberList",
  "isEnabled",
  "users",
  "roles",
  "rolesOf",
  "grants",
  "alarms",
  "snapshot",
  "keys",
  "storedMembers",
  "peerLinks",
  "isCompacted",
  "isCurrent",
  "kindApplied",
  "of",
  "knownMembers",
  "places",
  "recordPlaces",
  "formed",
  "observe",
]);

/** Methods that return their result directly, not as a promise. */
const synchronous = new Set(["snapshot", "judge", "judgeList", "revokes", "peerTlsError"]);

/** The error of a request that etcd refused. */
export const refused = (status = 9, message = "etcdserver: no"): EtcdError => new EtcdError("status", message, status);

const defaults: Answers = {
  "member.status": (url: string) => ({ memberId: nameAt(url), leaderId: "a", downgradeTarget: "", dbSize: 3n }),
  "member.memberList": () => ({
    members: spec.members.map(({ name, peer, client }) => ({
      ...{ id: name, name, peerUrls: [peer.url], clientUrls: [client.url], isLearner: false },
    })),
  }),
  "member.isCompacted": false,
  "auth.isEnabled": false,
  "auth.users": [],
  "auth.roles": [],
  "auth.rolesOf": [],
  "auth.grants": [],
  "cluster.peerLinks": undefined,
  "ledger.knownMembers": [],
  "ledger.places": [],
  "authority.prove": [],
  "authority.revocations": { sha256: "5ha", bytes: new Uint8Array() },
  "authority.issue": { generation: "set-1", files: [{ name: "peer.pem", mode: "0644", sha256: "5ha" }] },
  "authority.sign": { generation: "set-2", ca: "ca", server: "server", peer: "peer" },
  "authority.renew": { server: "server", peer: "peer" },
  "release.fetch": {
    path: "/cache/etcd",
    binaries: ["etcd", "etcdctl"].map((name) => ({ name, size: 2, sha256: `5ha-${name}` })),
  },
  "passwords.isCurrent": false,
  "passwords.of": { reveal: () => "secret" },
  "passwords.kindApplied": "unknown",
};

export function recordingWorld(given: Answers = {}): {
  readonly context: StepContext;
  readonly notes: readonly string[];
} {
  const answers = { ...defaults, ...given };
  const notes: string[] = [];
  const recorder = (name: string, at = ""): object =>
    new Proxy(
      {},
      {
        get: (_target, method: string) =>
          method === "auth" ? recorder("auth", at) : (...asked: unknown[]) => answer(name, method, at, asked),
      },
    );
  const answer = (name: string, method: string, at: string, asked: readonly unknown[]): unknown => {
    const where = at === "" ? name : `${name === "auth" ? "member" : name} ${nameAt(at)}`;
    if (!reads.has(method))
      notes.push(
        `${where}: ${method} ${asked
          .map(textOf)
          .filter((word) => word !== "")
          .join(" ")}`.trimEnd(),
      );
    const value = answers[`${name}.${method}`];
    const result: unknown =
      typeof value === "function" ? (value as (...all: unknown[]) => unknown)(at, ...asked) : value;
    if (synchronous.has(method)) return result;
    return result instanceof Error ? Promise.reject(result) : Promise.resolve(result);
  };
  let now = 0;
  const sleep = async (milliseconds: number): Promise<void> => {
    now += milliseconds;
    notes.push("waits");
  };
  const progress = (done: number, total: number | undefined, what: string): void => {
    notes.push(`progress of ${what}: ${done} of ${total}`);
  };
  const cluster = recorder("cluster") as { peerLinks: unknown };
  const world = {
    ...{
      authority: recorder("authority"),
      passwords: recorder("passwords"),
      ledger: recorder("ledger"),
      release: recorder("release"),
    },
    cluster: {
      ...{ member: (url: string) => recorder("member", url), peerLinks: cluster.peerLinks },
      ...(answers["cluster.plaintext"] === true && { plaintext: (url: string) => recorder("member", url) }),
    },
    host: (name: string) => recorder("host", name),
    salvage: async () => ({
      files: [{ folder: "snap", name: "db", file: "/srv/db", length: 9, sha256: "5ha" }],
      tryOut: () => answer("salvaged", "tryOut", "", []),
      remove: () => answer("salvaged", "remove", "", []),
    }),
    clock: { now: () => now, elapsed: () => now, sleep },
  };
  const urlOf = (member: string): string => memberNamed(spec, member).client.url;
  const context = { spec, world, hostOf: answers["hostOf"] ?? (() => undefined), urlOf, progress };
  return { context: context as unknown as StepContext, notes };
}

/** Arguments as text. Numbers are omitted, because they are deadlines. */
function textOf(value: unknown): string {
  if (typeof value === "number" || typeof value === "function" || value === undefined) return "";
  if (typeof value === "bigint" || typeof value === "string") return String(value);
  if (Array.isArray(value)) return value.map(textOf).join(", ");
  if (typeof value === "object" && value !== null && "paths" in value && "name" in value) return String(value.name);
  return Object.values(value as object)
    .map(textOf)
    .filter((word) => word !== "")
    .join(" ");
}
