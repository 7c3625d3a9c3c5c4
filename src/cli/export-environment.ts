/** `quorate export etcdctl` and `quorate export env`: variables for a shell. */
import { exportEnv, exportEtcdctl } from "../jobs/export/environment.ts";
import { exit, type Session } from "./session.ts";
import { contextOf } from "./world.ts";

export const printEtcdctl = async (session: Session): Promise<number> =>
  printText(session, await exportEtcdctl(contextOf(session)));

export const printEnv = async (session: Session, options: { readonly member?: string }): Promise<number> =>
  printText(session, await exportEnv(contextOf(session), options));

function printText(session: Session, text: string): number {
  if (session.json) session.answer({ text });
  else session.terminal.out.write(text);
  return exit.done;
}
