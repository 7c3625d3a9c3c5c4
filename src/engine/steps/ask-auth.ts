/** Requests that change users and roles, sent to the member that the step names: etcd replicates the change. */
import { asEtcdError, type AuthChange } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { nobody } from "../observe/auth.ts";
import type { AuthFacts, Facts } from "../observe/facts.ts";
import { noteAuthSwitch } from "../observe/note-auth-switch.ts";
import { runningQuorum } from "../observe/quorum.ts";
import type { Hidden } from "../../adapters/pki/passwords.ts";
import { callDeadline } from "./ask-cluster.ts";
import type { StepContext, Refusal, StepBase } from "./step.ts";

/** What all steps on users, roles and authentication have in common. */
export const onAccess = {
  risk: "access",
  actsOn: "cluster",
  guardedBy: ["cluster", "auth"],
  timeoutMs: 15_000,
} as const;

export const authIn = (now: Facts): AuthFacts => now.auth ?? nobody;

export const withAuth = (now: Facts, change: Partial<AuthFacts>): Facts => ({
  ...now,
  auth: { ...authIn(now), ...change },
});

export function needsQuorum(now: Facts): Refusal | undefined {
  if (runningQuorum(now).spare >= 0) return undefined;
  return { code: "E_NO_QUORUM", message: "the cluster has no quorum, so it cannot change users and roles" };
}

/** Users and roles at the step's member. Calls reject with QuorateError E_AUTH and etcd's error message. */
export function authAt({ member }: StepBase, { world, urlOf }: StepContext) {
  const api = world.cluster.member(urlOf(member));
  const { auth } = api;
  const orRefused = (error: unknown): never => {
    const { message } = asEtcdError(error);
    throw new QuorateError("E_AUTH", `etcd refused: ${message}`, { where: member, found: message });
  };
  return {
    isEnabled: () => auth.isEnabled(callDeadline).catch(orRefused),
    roles: () => auth.roles(callDeadline).catch(orRefused),
    grants: (role: string) => auth.grants(role, callDeadline).catch(orRefused),
    users: () => auth.users(callDeadline).catch(orRefused),
    rolesOf: (user: string) => auth.rolesOf(user, callDeadline).catch(orRefused),
    change: (change: AuthChange) => auth.change(change, callDeadline).catch(orRefused),
    /** It is recorded at once, since the members may be lost before the run ends. */
    async switchTo(what: "enable" | "disable"): Promise<void> {
      await auth.change({ what }, callDeadline).catch(orRefused);
      await noteAuthSwitch(api, world.passwords);
    },
    /** Whether this is the user's password. */
    async accepts(user: string, password: Hidden): Promise<boolean> {
      try {
        await auth.change({ what: "authenticate", user, password: password.reveal() }, callDeadline);
        return true;
      } catch (error) {
        if (asEtcdError(error).status === invalidArgument) return false;
        throw error;
      }
    },
  };
}

export type AskedAuth = ReturnType<typeof authAt>;

/** gRPC's status for a wrong password. */
const invalidArgument = 3;
