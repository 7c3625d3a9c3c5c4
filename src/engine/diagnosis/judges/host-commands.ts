/** Commands that show on a member's host what only a person can mend. None of them changes anything. */
import { command } from "../../../base/errors/advice.ts";
import type { Command } from "../../../base/errors/remedy.ts";
import { joinedWord, known, line } from "../../../platforms/words.ts";
import { placeOf } from "./peers/roster.ts";

const socketsAt = (options: string, port: string | undefined): Command =>
  line("ss", options, "sport", "=", joinedWord(":", known(port, "PORT")));

export const showListener = (port: string | undefined): Command => socketsAt("-ltnp", port);

/** Also connections, and those that are closed and still have the port. */
export const showSockets = (port: string | undefined): Command => socketsAt("-tanp", port);

/** A relative path is the process's. */
export const showRoom = (option: "-h" | "-i", path: string | undefined): Command =>
  path?.startsWith("/") === true ? line("df", option, known(path, "DATA_DIR")) : command("df", option);

export const showWriters: Command = command("pidstat", "-d", "5", "1");

export const showClock: Command = command("timedatectl", "status");

export const pingPeer = (url: string | undefined): Command =>
  line("ping", "-c", "20", known(placeOf(url)?.host, "PEER_HOST"));

export function dialPeer(url: string | undefined): Command {
  const place = placeOf(url);
  return line("nc", "-vz", "-w", "3", known(place?.host, "PEER_HOST"), known(place?.port, "PEER_PORT"));
}
