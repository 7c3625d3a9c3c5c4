/** Where the log of a member on a machine is kept, and what it says of the last start. */
import type { Host, HostLogs, LogSource } from "../../../adapters/host/host.ts";
import { ifQuorateError } from "../../../base/errors/errors.ts";
import { loggedStartIn } from "../../../engine/diagnosis/evidence/log/digest/logged-start.ts";
import type { LoggedStart } from "../../../engine/observe/settings/reading.ts";
import { logFileOf } from "../../../engine/observe/settings/values.ts";
import { valueOf, type Chosen, type Reading } from "./discovered-member.ts";

type Member = Chosen & Reading;

export function logSourceOf({ supervisor, process, container }: Member): LogSource {
  if (container?.logId !== undefined) return { kind: "container", id: container.logId };
  if (supervisor.kind === "unit") {
    const path = /^(?:append|file|truncate):(\/.+)$/.exec(supervisor.fact.output)?.[1];
    return path === undefined ? { kind: "unit", unit: supervisor.name } : { kind: "file", path };
  }
  if (supervisor.kind === "static-pod") return { kind: "pod" };
  const ofFact = supervisor.kind === "container" ? supervisor.fact?.id : undefined;
  const id = ofFact ?? /[0-9a-f]{64}/.exec(process?.controlGroup ?? "")?.[0];
  if (id !== undefined) return { kind: "container", id };
  const { unit, pid = 0 } = process ?? {};
  return unit === undefined ? { kind: "output", pid } : { kind: "unit", unit };
}

/** A process shows all but a configuration file that has changed. kubelet starts a changed manifest at once. */
export function needsLog({ supervisor, process, written, scripts }: Member): boolean {
  if (process !== undefined) return process.hasNewerFile === true;
  return supervisor.kind !== "static-pod" && (written !== undefined || scripts !== undefined);
}

const mostLines = 1_000;

/** @returns undefined when the log cannot be read, or has no start of this member */
export async function readLoggedStart(host: Host, member: Member): Promise<LoggedStart | undefined> {
  const source = logSourceOf(member);
  const file = logFileOf(member.flags);
  let logs: Pick<HostLogs, "start" | "lines"> = { start: [], lines: [] };
  await host
    .act([{ do: "read-logs", source, file, lines: mostLines, seconds: 1, answer: (read) => (logs = read) }])
    .catch(ifQuorateError);
  const logged = loggedStartIn([...logs.start, ...logs.lines]);
  // Several members may write to one file.
  const name = valueOf(member.flags, "name");
  const isOfOther = name !== undefined && logged?.stated["name"] !== name;
  return (file !== undefined || source.kind === "file") && isOfOther ? undefined : logged;
}
