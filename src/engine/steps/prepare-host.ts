import type { OwnedPath } from "../../adapters/host/host.ts";
import { withMember } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";
import { filesIn, machine, writable } from "./needs.ts";

/** Create the service's user, and the folders for all other files. */
export interface PrepareHost extends StepBase<"prepare-host"> {
  readonly user: string;
  /** The user does not exist yet. */
  readonly newUser: boolean;
  readonly group: string;
  readonly home: string;
  readonly directories: readonly OwnedPath[];
}

export const prepareHost: StepKind<PrepareHost> = {
  kind: "prepare-host",
  risk: "none",
  actsOn: "host",
  needs: () => [machine, ...filesIn(), ...writable("data", "binaries", "certificates")],
  timeoutMs: 20_000,
  title({ user, newUser, directories }) {
    const folders = `${directories.length} ${directories.length === 1 ? "directory" : "directories"}`;
    return `create ${[...(newUser ? [`user ${user}`] : []), ...(directories.length > 0 ? [folders] : [])].join(" and ")}`;
  },
  effect(step, now) {
    const directories = { ...now.members[step.member]?.directories };
    for (const { path, mode, owner, group } of step.directories) directories[path] = `${mode} ${owner}:${group}`;
    return withMember(now, step.member, { user: "yes", directories });
  },
  run: ({ member, user: name, group, home, directories }, { world }) =>
    world
      .host(member)
      .act([
        { do: "make-user", name, group, home },
        ...directories.map((directory) => ({ do: "make-directory" as const, ...directory })),
      ]),
};
