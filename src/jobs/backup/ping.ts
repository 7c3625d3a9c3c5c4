/** The dead man's switch of a schedule: its receiver raises the alarm when good backups stop, whatever the cause. */
import { requestUrl } from "../../adapters/http/notify.ts";
import type { PingSpec } from "../../cluster-file/backup-spec.ts";

export interface Pinged {
  readonly sent: boolean;
  /** Why it was not. It has no part of the URL. */
  readonly why?: string;
}

/** @param env names the proxy */
export async function sendPing(ping: PingSpec, env: NodeJS.ProcessEnv = process.env): Promise<Pinged> {
  if (!("url" in ping)) return { sent: false, why: ping.whyUnknown };
  return requestUrl(ping.url.reveal(), env).then(
    () => ({ sent: true }),
    (error: Error) => ({ sent: false, why: error.message }),
  );
}
