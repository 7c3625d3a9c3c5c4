import { hostname } from "node:os";
import type { HostAction, HostObservation, Owner } from "../../adapters/host/host.ts";
import { userName } from "../../base/files/user-name.ts";
import { withFindings, withMember } from "../observe/facts.ts";
import { stopsOn, stopsText, type LastStart, type StopRecord } from "../observe/stop-record.ts";
import { putText } from "./put-text.ts";
import type { StepBase, StepKind } from "./step.ts";

export interface StopsFile extends Owner {
  readonly path: string;
}

/** Record on this member's host that a member is stopped on purpose, so that healing leaves that one alone. */
export interface NoteStop extends StepBase<"note-stop">, StopsFile {
  readonly stopped: string;
  /** The members whose hosts get the record. */
  readonly hosts: readonly string[];
  /** The member neither serves nor is stopped, so its supervisor may start it again at any time. */
  readonly mayRestart: boolean;
}

export const noteStop: StepKind<NoteStop> = {
  kind: "note-stop",
  risk: "none",
  actsOn: "host",
  changes: () => [],
  timeoutMs: 20_000,
  title: ({ stopped }) => `record that ${stopped} is stopped on purpose`,
  effect({ member, stopped }, now) {
    const stopsNoted = [...new Set([...(now.members[member]?.stopsNoted ?? []), stopped])].sort();
    return withMember(withFindings(now, { stopNoted: true }), member, { stopsNoted });
  },
  run(step, { world, hostOf, idOf }) {
    const { member, stopped, hosts } = step;
    const record: StopRecord = {
      member: stopped,
      memberId: idOf?.(stopped),
      by: `${userName()}@${hostname()}`,
      at: new Date(world.clock.now()).toISOString(),
      hosts,
      lastStart: lastStartOn(hostOf(stopped), step),
    };
    const others = stopsOn(hostOf(member)).filter((stop) => stop.member !== stopped);
    return world.host(member).act([putStops(step, [...others, record])]);
  },
};

function lastStartOn(host: HostObservation | undefined, { mayRestart }: NoteStop): LastStart | undefined {
  if (host?.reach !== "reachable") return undefined;
  return { machineId: host.machineId, invocation: mayRestart ? undefined : host.service.invocation };
}

export const putStops = ({ path, owner, group }: StopsFile, stops: readonly StopRecord[]): HostAction =>
  stops.length === 0 ? { do: "remove", path } : putText({ path, owner, group, mode: "0644", text: stopsText(stops) });
