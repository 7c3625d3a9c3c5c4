/**
 * A volume that etcd's user cannot write is not locked, since the lock would lie on it. Only the plan with this step
 * goes without a lock, and it moves no data.
 */
import type { HostAction } from "../../adapters/host/host.ts";
import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";
import { writable } from "./needs.ts";

type Owning = Extract<HostAction, { do: "own-data" }>;

/** Give the data of a member in a container to the user that runs etcd. */
export interface OwnData extends StepBase<"own-data">, Pick<Owning, "user"> {
  readonly directories: readonly Pick<Owning, "path" | "entries">[];
  /** quorate's own directory on the volume, which a helper must be able to write. */
  readonly state: string;
}

export const ownData: StepKind<OwnData> = {
  kind: "own-data",
  risk: "none",
  sign: () => "~",
  actsOn: "host",
  needs: () => writable("data"),
  opensHost: true,
  timeoutMs: 20_000,
  title: ({ user, directories }) =>
    `make the user ${user} the owner of etcd's files in ${directories.map(({ path }) => path).join(" and ")}`,
  effect: (step, now) => withMember(now, step.member, { dataDenied: undefined }),
  run({ member, user, directories, state }, { world }) {
    const actions = [{ path: state }, ...directories].map((one): Owning => ({ do: "own-data", user, ...one }));
    return world.host(member).act(actions);
  },
};
