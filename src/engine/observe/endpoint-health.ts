/** Relates the health of endpoints to the members: an endpoint may be a forwarded port or a balancer. Pure. */
import type { ListedMember } from "../../adapters/etcd/cluster.ts";
import type { Health, MemberHealth } from "./health.ts";

export interface UnseenMember {
  readonly id: string;
  /** Empty when the member has never started. */
  readonly name: string;
  /** Why it gave no answer; undefined when it was not asked. */
  readonly why: string | undefined;
}

export interface ConnectionHealth extends Health {
  /**
   * Only without a cluster file, where `members` has one entry per endpoint: the members of etcd's list that answered
   * at none of them, or "unknown" when no endpoint returned that list.
   */
  readonly unseen?: readonly UnseenMember[] | "unknown";
}

/** @param whyNot for a check of every member: why one was not reached. Each such member then fails the check. */
export function withMembers(
  health: Health,
  listed: readonly ListedMember[] | "hidden" | undefined,
  whyNot?: (entry: ListedMember) => string,
): ConnectionHealth {
  if (listed === undefined || listed === "hidden") {
    const hasAnswers = health.members.some(({ status }) => status !== undefined);
    const why = listed === "hidden" ? "a gRPC proxy hides the members" : "no endpoint returned the member list";
    const remarks = [...health.remarks, ...(hasAnswers ? [why] : [])];
    return { ...health, healthy: health.healthy && whyNot === undefined, remarks, unseen: "unknown" };
  }
  const unseen = listed
    .filter((entry) => !health.members.some((endpoint) => leadsTo(endpoint, entry, listed)))
    .map((entry) => ({ id: entry.id, name: entry.name, why: whyNot?.(entry) }))
    .sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  const leader = unseen.find(({ id }) => health.leader === `member ${id}`);
  return {
    ...health,
    healthy: health.healthy && (whyNot === undefined || unseen.length === 0),
    leader: leader === undefined ? health.leader : labelOf(leader),
    remarks: [
      ...health.remarks,
      ...(health.healthy ? sameMember(health.members, listed) : []),
      ...notSeen(unseen, listed.length),
    ],
    unseen,
  };
}

/** An endpoint that does not answer stands for the member that alone advertises it. */
function leadsTo({ status, url }: MemberHealth, entry: ListedMember, listed: readonly ListedMember[]): boolean {
  if (status !== undefined) return status.memberId === entry.id;
  return listed.every((one) => one.clientUrls.includes(url) === (one.id === entry.id));
}

const labelOf = ({ id, name }: Pick<ListedMember, "id" | "name">): string => (name === "" ? id : `${name} (${id})`);

function sameMember(endpoints: readonly MemberHealth[], listed: readonly ListedMember[]): string[] {
  return listed.flatMap((entry) => {
    const names = endpoints.filter(({ status }) => status?.memberId === entry.id).map(({ name }) => name);
    return names.length > 1 ? [`${names.join(" and ")} lead to the same member, ${labelOf(entry)}`] : [];
  });
}

function notSeen(unseen: readonly UnseenMember[], all: number): string[] {
  if (unseen.length === 0) return [];
  if (unseen.some(({ why }) => why !== undefined)) return unseen.map((one) => `not seen: ${labelOf(one)}: ${one.why}`);
  return [
    `${unseen.length} of ${all} members not seen: ${unseen.map(labelOf).join(", ")}; --cluster asks every member`,
  ];
}
