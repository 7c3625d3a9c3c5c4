/** Whether the operator has typed sudo before quorate, so that advised commands need it too. */
import { basename } from "node:path";
import type { Session } from "../session.ts";

/** A shell of `sudo -i` has sudo's variables too, and needs no sudo. */
export const isUnderSudo = ({ terminal: { env } }: Session): boolean =>
  env["USER"] === "root" && (env["SUDO_COMMAND"] ?? "").split(" ").some((word) => basename(word) === "quorate");
