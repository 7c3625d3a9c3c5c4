/** Where etcd's roles do not hold, a plan makes no new limited user or key, unless the cluster file accepts that. */
import { namesText } from "../../../base/errors/advice.ts";
import { weakRolesOf } from "../../../base/versions/weak-roles.ts";
import type { AuthSpec } from "../../../cluster-file/auth-spec.ts";
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { withClient } from "../../observe/clients/client-facts.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { servingIn } from "../../observe/observation.ts";
import { isLive, isVoter } from "../../observe/quorum.ts";
import { joinCas } from "../../observe/trusted-cas.ts";
import { acceptsWeakRoles, soundVersion, weakRolesRemedies } from "../../observe/weak-roles.ts";
import { clientsIn } from "../clients/scene.ts";
import type { HazardContext } from "../hazards.ts";
import type { Problem } from "../plan.ts";

interface Situation extends Pick<HazardContext, "spec" | "goal" | "version" | "observation" | "facts"> {
  /** The users that quorate has created earlier. To put one back is a repair. */
  readonly createdUsers: readonly string[];
  /** The run leaves the listed clients as they are. */
  readonly leavesClients: boolean;
}

/**
 * @returns the refusal. A run that repairs the members or withdraws trust is never refused: it gets facts by which the
 *   users and the new clients are left alone, and ends as a partial success.
 */
export function withoutWeakKeys(situation: Situation): { readonly facts: Facts; readonly problems: Problem[] } {
  const { spec, goal, version, observation, facts } = situation;
  const { auth } = spec;
  const unchanged = { facts, problems: [] };
  if (auth?.enabled !== true || acceptsWeakRoles(spec) || (goal !== "running" && goal !== "users-added"))
    return unchanged;
  const isRepair = goal === "running" && facts.formed !== "no" && (lacksVoter(facts) || withdrawsTrust(situation));
  const running = servingIn(observation.etcd).map(({ status }) => status.version);
  // `up` changes the users last, when every member that it reaches runs the plan's version.
  const weak = weakRolesOf(goal === "users-added" ? running : isRepair ? [...running, version] : [version]);
  if (weak === undefined) return unchanged;
  const isFormed = facts.formed !== "no";
  const users = newLimitedUsers(auth, facts, isFormed ? situation.createdUsers : []);
  const clients = goal === "running" && !situation.leavesClients ? newLimitedClients(auth, situation) : [];
  const common = { code: "E_WEAK_ROLES", member: undefined } as const;
  if (users.length + clients.length === 0) {
    const limits = facts.auth?.enabled === "no" && Object.keys(auth.users).some((user) => isLimited(auth, user));
    const message = `authentication will not limit its users. ${weak.text}`;
    const advice = adviceFor(spec, ...soundVersion(spec, weak, isFormed));
    return limits ? { facts, problems: [{ ...common, message, severity: "warn", ...advice }] } : unchanged;
  }
  const subjects = [...users.map((user) => `the user ${user}`), ...clients.map(({ name }) => `the key for ${name}`)];
  const advice = adviceFor(spec, ...weakRolesRemedies(spec, weak, isFormed));
  const message = `${namesText(subjects)} would not be limited. ${weak.text}`;
  if (!isRepair) return { facts, problems: [{ ...common, message, severity: "refuse", ...advice }] };
  const obstacle = { text: "gets no key while etcd's roles do not hold", next: "upgrade etcd, or accept the risk" };
  const { auth: _users, ...withoutUsers } = facts;
  const kept: Facts = users.length > 0 ? withoutUsers : facts;
  return {
    facts: clients.reduce((now, { name }) => withClient(now, name, { obstacle }), kept),
    problems: [{ ...common, message: `${message}. The rest of the plan goes on`, severity: "degraded", ...advice }],
  };
}

/** A voter is down, or a member of the file does not vote yet, as in the middle of a replacement. */
const lacksVoter = ({ members }: Facts): boolean =>
  Object.values(members).some((member) => (isVoter(member) ? !isLive(member) : member.membership === "desired"));

/** A revocation has not reached every member, or a change of the CA is under way. */
function withdrawsTrust({ spec, facts, observation }: Situation): boolean {
  const { desired = [], trusted = [] } = observation.trustAnchors ?? {};
  const lacksList = (member: MemberSpec): boolean => (factsAbout(facts, member).list ?? "stale") === "stale";
  return joinCas(desired) !== joinCas(trusted) || (spec.tls?.revokes === true && spec.members.some(lacksList));
}

const isLimited = ({ users }: AuthSpec, user: string): boolean => users[user]?.roles.includes("root") !== true;

/** None are known while etcd's users could not be read. */
function newLimitedUsers(desired: AuthSpec, { auth }: Facts, created: readonly string[]): string[] {
  if (auth === undefined) return [];
  const isNew = (user: string): boolean => !Object.hasOwn(auth.users, user) && !created.includes(user);
  return Object.keys(desired.users).filter((user) => isNew(user) && isLimited(desired, user));
}

/** A client that has had a certificate of its user is always renewed. An API server's user has the role root. */
function newLimitedClients(desired: AuthSpec, { spec, facts, observation }: Situation): ListedClient[] {
  return clientsIn(spec, facts).flatMap(({ client, own }) => {
    const recorded = observation.clients?.records[client.name]?.certificate;
    const hasHadKey = [own.files.certificate, own.uses.certificate, recorded].some((one) => one?.user === client.user);
    const getsKey = own.state !== "unknown" && own.obstacle === undefined && !hasHadKey;
    return client.kind === "flannel" && getsKey && isLimited(desired, client.user) ? [client] : [];
  });
}
