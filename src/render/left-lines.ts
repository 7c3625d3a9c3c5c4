/** The end of a repair that has failed: how each member is left. */
import type { MemberState } from "../jobs/run/member-states.ts";
import { fitted, hanging } from "./wrap.ts";

const processes: Readonly<Record<MemberState["process"], string>> = {
  serving: "serves",
  running: "runs, and does not serve",
  failed: "does not start",
  stopped: "is stopped",
  unknown: "cannot be observed",
};

const roles: Readonly<Record<MemberState["role"], string | undefined>> = {
  voter: "a voter",
  learner: "a learner",
  "not listed": "not in the member list",
  unknown: undefined,
};

const kindsOfData: Readonly<Record<MemberState["data"], string | undefined>> = {
  own: undefined,
  other: "its data is not that of a member of this cluster",
  none: "its data directory is empty",
  unknown: undefined,
};

/** The command to run follows them. */
export function leftLines(members: readonly MemberState[], undone: boolean, width: number): string[] {
  const column = Math.max(...members.map(({ name }) => name.length));
  const rows = members.flatMap(({ name, process, role, data }) => {
    const clauses = [processes[process], roles[role], kindsOfData[data]].filter((one) => one !== undefined);
    return hanging(`  ${name.padEnd(column)}  `, clauses.join("; "), width);
  });
  const head = undone ? "The repair was undone, and no write is lost. The members now:" : "The members now:";
  return [...fitted([head], width), ...rows, "Once the cause is corrected, run:"];
}
