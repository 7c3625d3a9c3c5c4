/** The members' copies of the data, as far as the evidence shows them. It has no entry of a WAL. Pure. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import type { RaftLog } from "../../adapters/etcd/wal/raft-log.ts";
import { emptyLog } from "../../adapters/etcd/wal/read-log.ts";
import type { Copy, Damage, Store } from "../copies/copy.ts";
import type { StatusEvidence } from "./evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "./evidence/cluster-evidence.ts";
import type { DamageEvidence, FilesEvidence } from "./evidence/data-evidence.ts";

export function copyOf(member: MemberEvidence, evidence: ClusterEvidence): Copy {
  const { name, id, clusterId, api, data } = member;
  if (api?.state === "serving") {
    const damage = isOdd(member, evidence) ? ({ kind: "differing-data", detail: "" } as const) : undefined;
    return { name, id, clusterId, damage, store: servedStore(api, evidence.listed ?? followersOf(api, evidence)) };
  }
  const files = data?.files;
  if (files === undefined) return { name, id, clusterId };
  return {
    name,
    id,
    clusterId,
    log: logIn(files),
    store: storeIn(files),
    namedIndex: BigInt(files.namedIndex ?? 0),
    damage: damageIn(files),
    hasLeft: files.isRemoved,
  };
}

/** Without a member list, those with the same leader are known to be members. */
const followersOf = ({ leaderId }: StatusEvidence, { members }: ClusterEvidence): ListedMember[] =>
  members.flatMap(({ id, name, api }) =>
    id !== undefined && leaderId !== undefined && api?.state === "serving" && api.leaderId === leaderId
      ? { id, name, peerUrls: [], clientUrls: [], isLearner: api.isLearner }
      : [],
  );

function servedStore(api: StatusEvidence, members: readonly ListedMember[]): Store {
  return {
    source: "api",
    consistentIndex: BigInt(api.appliedIndex ?? api.raftIndex),
    commit: BigInt(api.raftIndex),
    revision: BigInt(api.revision),
    hash: undefined,
    members,
  };
}

function storeIn({ database, voters }: FilesEvidence): Store | undefined {
  if (database === undefined) return undefined;
  return {
    source: "disk",
    consistentIndex: BigInt(database.appliedIndex),
    commit: BigInt(database.appliedIndex),
    revision: BigInt(database.revision),
    hash: undefined,
    members: voters.map((voter) => ({ ...voter, clientUrls: [], isLearner: false })),
  };
}

function logIn({ wal, lastIndex, commitIndex, damage }: FilesEvidence): RaftLog {
  const end = wal?.end ?? (damage?.part === "log" ? "damaged" : "whole");
  return {
    ...emptyLog(),
    firstIndex: BigInt(wal?.firstIndex ?? 1),
    lastTerm: BigInt(wal?.lastTerm ?? 0),
    lastIndex: BigInt(lastIndex),
    commit: BigInt(commitIndex),
    damage: end === "whole" ? undefined : { torn: end === "torn", what: damage?.detail ?? "" },
  };
}

const damageKinds: Readonly<Record<DamageEvidence["part"], Damage["kind"]>> = {
  log: "damaged-wal",
  "no-log": "damaged-wal",
  database: "damaged-database",
  "old-database": "damaged-database",
  "unknown-format": "unknown-format",
};

const damageIn = ({ damage }: FilesEvidence): Damage | undefined =>
  damage && { kind: damageKinds[damage.part], detail: damage.detail };

const hashOf = ({ api }: MemberEvidence): StatusEvidence["hash"] => (api?.state === "serving" ? api.hash : undefined);

/** It has another revision after the same entries, or other members have hashes and none has its own. */
function isOdd(member: MemberEvidence, { members }: ClusterEvidence): boolean {
  if (member.compared?.differingRevision !== undefined) return true;
  const own = hashOf(member);
  const comparable = members
    .filter((other) => other !== member && other.version === member.version)
    .flatMap((other) => hashOf(other) ?? [])
    .filter(({ revision, compactRevision }) => revision === own?.revision && compactRevision === own.compactRevision);
  return comparable.length > 0 && comparable.every(({ hash }) => hash !== own?.hash);
}
