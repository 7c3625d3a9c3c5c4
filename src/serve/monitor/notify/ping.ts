/** The dead man's switch: its receiver raises the alarm when this process can no longer do so. */
import { repeat, type Loop } from "../loop.ts";
import { messageOf } from "../problems.ts";
import type { Shared, Watched } from "../watched.ts";
import { requestUrl } from "../../../adapters/http/notify.ts";

export function startPing(url: string, { log, paces, channels, env }: Shared, clusters: () => Watched[]): Loop {
  const isStuck = ({ memory, ownsMemory }: Watched): boolean =>
    ownsMemory &&
    memory.outbox.some(
      ({ channel, notification: { at } }) =>
        channels.some(({ key }) => key === channel) && Date.now() - Date.parse(at) > 5 * paces.ping,
    );
  async function ping(): Promise<string | void> {
    if (clusters().every(({ api }) => api.fresh === undefined)) return "no cluster is observed";
    return clusters().some(isStuck) ? "notifications cannot be delivered" : requestUrl(url, env).catch(messageOf);
  }
  let before: string | void;
  async function turn(): Promise<void> {
    const why = await ping();
    if (why === before) return;
    const to = new URL(url).host;
    if (why === undefined) log({ level: "info", message: `the ping to ${to} works again` });
    else log({ level: "warn", message: `no ping to ${to}: ${why}` });
    before = why;
  }
  return repeat(turn, () => paces.ping, Math.min(paces.ping, paces.api));
}
