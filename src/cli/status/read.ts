/** What `quorate status` reports of one cluster, and its exit code. */
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { isServing } from "../../engine/diagnosis/verdict/members.ts";
import { status, type Status } from "../../jobs/status/status.ts";
import { troubleLines } from "../../render/backup-text.ts";
import { statusRows, unexpectedRows } from "../../render/status-rows.ts";
import { statusJson } from "../../render/status-table.ts";
import type { ConnectionFlags } from "../connection/flags.ts";
import type { SecretOptions } from "../secrets.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";

export type StatusFlags = SecretOptions & ConnectionFlags & { readonly output?: "wide" };

export interface StatusReport extends Status {
  /** With the members that were found. */
  readonly connection: Connection;
  readonly rows: ReturnType<typeof statusRows>;
  readonly unexpected: ReturnType<typeof unexpectedRows>;
  /** What is wrong with the backups. */
  readonly trouble: readonly string[];
  readonly json: object;
}

export async function readStatus(session: Session, flags: StatusFlags): Promise<StatusReport> {
  const context = contextOf(session, flags);
  const found = await status(context);
  const { verdict, observation, backup, healing, members } = found;
  const given = await context.readConnection();
  const connection = members === undefined || specBehind(given) !== undefined ? given : { ...given, members };
  const rows = statusRows(connection, observation, found.disks);
  const unexpected = unexpectedRows(connection, observation);
  const serving = Object.values(observation.etcd).find((endpoint) => endpoint.state === "serving");
  const json = {
    ...statusJson(connection.name, serving?.status.clusterId, rows, unexpected),
    backup,
    verdict,
    healing,
    clients: found.clients,
    overrides: found.overrides,
  };
  const trouble = backup === undefined ? [] : troubleLines(backup, session.layout);
  return { ...found, connection, rows, unexpected, trouble, json };
}

export function codeOfStatus({ verdict, rows, trouble }: StatusReport): number {
  const own = verdict.members.filter(({ name }) => rows.some(({ member }) => member === name));
  const doAllServe = own.every((member) => isServing(member) || member.unseen !== undefined);
  const leaders = rows.filter(({ role }) => role === "leader").length;
  if (!doAllServe || leaders > 1 || verdict.state === "down" || verdict.unreachable === true) return exit.trouble;
  return verdict.state === "degraded" || trouble.length > 0 ? exit.degraded : exit.done;
}
