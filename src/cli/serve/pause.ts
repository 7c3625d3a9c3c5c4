/** `quorate serve --pause` and `--resume`. */
import { hostname } from "node:os";
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { userName } from "../../base/files/user-name.ts";
import { specBehind } from "../../cluster-file/connection.ts";
import { sharesRecords } from "../../cluster-file/local-cluster.ts";
import { clusterFilesAt, readClusterFile } from "../../serve/monitor/cluster-files.ts";
import { pauseFrom, setPause } from "../../serve/monitor/heal/pause.ts";
import type { HealingPause } from "../../serve/monitor/state.ts";
import { exit, type Session } from "../session.ts";
import { contextOf } from "../world.ts";
import type { Configured, ServeOptions } from "./options.ts";

export async function pauseOrResume(session: Session, configured: Configured, options: ServeOptions): Promise<number> {
  const { cwd, monitor } = configured.config;
  const { env } = session.terminal;
  const files = (monitor.clusters ?? ["cluster.yaml"]).flatMap((path) => clusterFilesAt(resolve(cwd, path), new Set()));
  const connections =
    configured.connect === undefined
      ? files.map((file) => readClusterFile(file, { cwd, env }).connection)
      : [await configured.connect()];
  if (connections.length === 0)
    throw new QuorateError("E_NO_FILE", `there is no cluster file in ${monitor.clusters?.join(", ")}`);
  const forMs = options.for === undefined ? undefined : options.for * 1_000;
  const pause = options.resume === true ? undefined : pauseFrom(Date.now(), `${userName()}@${hostname()}`, forMs);
  const clusters = [];
  for (const connection of connections) {
    const context = contextOf({ ...session, file: connection.file ?? session.file });
    const records = await setPause(context, connection, pause);
    clusters.push({ cluster: connection.name, records });
    const spec = specBehind(connection);
    const mode = connection.heal?.mode ?? "off";
    session.print(
      `Healing of ${connection.name} is ${stateText(pause)}${mode === "on" ? "" : `; its mode is ${mode}`}.`,
      spec !== undefined && sharesRecords(spec)
        ? "That holds for every `quorate serve` that reads its hosts."
        : `That holds for every \`quorate serve\` with the records in ${records}.`,
    );
  }
  session.answer({ clusters, paused: pause !== undefined, until: pause?.until && new Date(pause.until).toISOString() });
  return exit.done;
}

function stateText(pause: HealingPause | undefined): string {
  if (pause === undefined) return "not paused";
  return `paused until ${pause.until === undefined ? "you run this command with --resume in place of --pause" : new Date(pause.until).toISOString()}`;
}
