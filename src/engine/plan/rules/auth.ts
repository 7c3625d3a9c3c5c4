/** Users and roles. root comes first, so that quorate is not locked out; authentication is enabled last. */
import type { AuthFacts, Facts } from "../../observe/facts.ts";
import { equal, factsAbout } from "../../observe/facts.ts";
import { isVoter, runningQuorum } from "../../observe/quorum.ts";
import type { AuthSpec } from "../../../cluster-file/auth-spec.ts";
import type { Step } from "../../steps/kinds.ts";
import type { PutUser } from "../../steps/put-user.ts";
import type { Rule, ProposedStage, PlanRequest } from "../request.ts";

type At = { readonly member: string };

export const auth: Rule = (request, now) => {
  const { auth: desired } = request.spec;
  const is = now.auth;
  const at = askedOf(request, now);
  if (desired === undefined || is === undefined || at === undefined || wouldLockOut(desired, is)) return undefined;
  const stages: ProposedStage[] = [
    { title: "disable authentication", steps: turnOff(desired, is, at) },
    { title: "set up users and roles", steps: [...put(desired, is, at), ...drop(desired, is, at)] },
    { title: "enable authentication", steps: turnOn(desired, is, at) },
  ];
  return stages.find(({ steps }) => steps.length > 0);
};

/** Only the users and roles that the spec names. Nothing is removed, and authentication is not switched. */
export const putUsers: Rule = (request, now) => {
  const { auth: desired } = request.spec;
  const at = askedOf(request, now);
  if (desired === undefined || now.auth === undefined || at === undefined) return undefined;
  const steps = put(desired, now.auth, at);
  return steps.length === 0 ? undefined : { title: "set up users and roles", steps };
};

/** With authentication enabled, quorate's own user would not have the role root, so quorate could not undo anything. */
export const wouldLockOut = ({ enabled, users }: AuthSpec, { self }: AuthFacts): boolean =>
  enabled && users[self]?.roles.includes("root") !== true;

/** Any voter that serves can apply the change for all. The first in the file makes planning deterministic. */
function askedOf({ spec }: PlanRequest, now: Facts): At | undefined {
  if (runningQuorum(now).spare < 0) return undefined;
  const member = spec.members.find((one) => {
    const facts = factsAbout(now, one);
    return facts.serving === "yes" && isVoter(facts);
  });
  return member && { member: member.name };
}

const turnOff = (desired: AuthSpec, is: AuthFacts, at: At): Step[] =>
  !desired.enabled && is.enabled === "yes" ? [{ kind: "disable-auth", ...at }] : [];

const turnOn = (desired: AuthSpec, is: AuthFacts, at: At): Step[] =>
  desired.enabled && is.enabled === "no" ? [{ kind: "enable-auth", ...at, self: is.self }] : [];

function put(desired: AuthSpec, is: AuthFacts, at: At): Step[] {
  const roles = Object.entries(desired.roles)
    .filter(([role, grants]) => !equal(is.roles[role], grants))
    .map(([role, grants]): Step => ({ kind: "put-role", ...at, role, grants, isNew: is.roles[role] === undefined }));
  const users = Object.entries(desired.users).flatMap(([name, user]) => putUser(name, user, is, at) ?? []);
  const ofRoot = (step: Step): boolean =>
    ("role" in step && desired.users.root?.roles.includes(step.role) === true) ||
    ("user" in step && step.user === "root");
  const all = [...roles, ...users];
  return [...all.filter(ofRoot), ...all.filter((step) => !ofRoot(step))];
}

function putUser(
  user: string,
  { roles, password }: AuthSpec["users"][string],
  is: AuthFacts,
  at: At,
): PutUser | undefined {
  const has = is.users[user];
  const what =
    has === undefined ? "all" : has.password === "stale" ? "password" : equal(has.roles, roles) ? undefined : "roles";
  if (what === undefined) return undefined;
  return { kind: "put-user", ...at, user, roles, comesWith: password === undefined ? "certificate" : "password", what };
}

/** Users are removed before the roles that they have. */
function drop(desired: AuthSpec, is: AuthFacts, at: At): Step[] {
  if (!desired.exclusive) return dropRetired(desired, is, at);
  const { users, roles } = unnamed(desired, is);
  return [
    ...users.map((user): Step => ({ kind: "drop-user", ...at, user })),
    ...roles.map((role): Step => ({ kind: "drop-role", ...at, role })),
  ];
}

/** The roles go first, since after an interruption only their user would still lead to them. */
function dropRetired(desired: AuthSpec, is: AuthFacts, at: At): Step[] {
  const extra = unnamed(desired, is);
  const users = extra.users.filter((user) => is.users[user]?.isRetired === true);
  const roles = extra.roles.filter((role) => {
    const holders = Object.keys(is.users).filter((user) => is.users[user]?.roles.includes(role) === true);
    return holders.length > 0 && holders.every((user) => users.includes(user));
  });
  return [
    ...roles.map((role): Step => ({ kind: "drop-role", ...at, role })),
    ...users.map((user): Step => ({ kind: "drop-user", ...at, user })),
  ];
}

/** Users and roles that etcd has and the file does not name. */
export const unnamed = (desired: AuthSpec, is: AuthFacts): { users: string[]; roles: string[] } => ({
  users: Object.keys(is.users).filter((user) => desired.users[user] === undefined && user !== is.self),
  roles: Object.keys(is.roles).filter((role) => desired.roles[role] === undefined),
});
