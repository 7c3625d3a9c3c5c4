/** Whether the operator has typed sudo before quorate, so that advised commands need it too. */
import { basename } from "node:path";
import type { Connection } from "../../cluster-file/connection.js";
import type { Session } from "../session.js";

/** A shell of `sudo -i` has sudo's variables too, and needs no sudo. */
export const isUnderSudo = ({ terminal: { env } }: Session): boolean =>
  env["USER"] === "root" && (env["SUDO_COMMAND"] ?? "").split(" ").some((word) => basename(word) === "quorate");

export const withSudoOfRun = <C extends Connection>(session: Session, connection: C): C =>
  isUnderSudo(session) ? { ...connection, sudo: "had" } : connection;
