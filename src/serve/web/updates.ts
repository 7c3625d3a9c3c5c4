/** Server-sent events: the parts of a view, each sent when it has changed. A slow reader skips states; none queue. */
import { streamSSE } from "hono/streaming";
import type { Monitor } from "../monitor/monitor.ts";
import { secretOf, type Call, type Site } from "./context.ts";
import type { ClusterState, FleetRow, Update, User } from "./protocol.ts";

const tickMs = 500;
/** An event is sent after this many ticks in any case, so that the page can tell silence from a lost connection. */
const quietTicks = 10;

type Parts = Omit<Update, "now">;

/** @param id the cluster whose changes matter; undefined for all */
export function updates(
  site: Site,
  call: Call,
  id: string | undefined,
  view: (user: User) => Promise<Parts>,
): Response {
  // Nobody would read or cancel the body.
  if (call.req.method === "HEAD") return call.body(null);
  call.header("X-Accel-Buffering", "no");
  return streamSSE(call, async (stream) => {
    const sent = new Map<string, string>();
    const isNews = ([part, value]: [string, unknown]): boolean =>
      sent.get(part) !== sent.set(part, JSON.stringify(value)).get(part);
    let ticksLeft = 0;
    const unsubscribe = site.monitor.subscribe((change) => {
      // Something changes all the time in a large fleet, so its overview is sent less often.
      if (id === undefined) ticksLeft = Math.min(ticksLeft, 4);
      else if (change.id === id) ticksLeft = 0;
    });
    try {
      for (; !stream.aborted && !call.env.outgoing.destroyed; await stream.sleep(tickMs)) {
        const user = site.sessions.userOf(secretOf(call));
        if (user === undefined) return;
        if ((ticksLeft -= 1) > 0) continue;
        ticksLeft = quietTicks;
        const news = Object.fromEntries(Object.entries({ user, ...(await view(user)) }).filter(isNews));
        await stream.writeSSE({ data: JSON.stringify({ now: Date.now(), ...news }) });
      }
    } catch (error) {
      site.log({ level: "error", message: `the page cannot be updated: ${String(error)}` });
    } finally {
      unsubscribe();
    }
  });
}

export const fleetView = (monitor: Monitor): Parts => ({ fleet: monitor.list().map(rowOf) });

export const clusterView = async (
  monitor: Monitor,
  id: string,
  run: string | undefined,
  user: User,
): Promise<Parts> => ({
  cluster: monitor.get(id) ?? null,
  ...(user.role === "operator" && { examination: monitor.examination?.(id) ?? null }),
  ...(run === undefined ? { history: monitor.history(id) ?? null } : { run: (await monitor.run(id, run)) ?? null }),
});

const rowOf = ({
  id,
  health,
  leader,
  quorum,
  alarms,
  alerts,
  members,
  drift,
  backups,
  withoutHosts,
}: ClusterState): FleetRow => ({
  id,
  health,
  leader,
  quorum,
  alarms,
  alerts: alerts.length,
  versions: [...new Set(members.flatMap(({ version }) => version ?? []))],
  drifted: drift?.drifted,
  withoutHosts: withoutHosts && true,
  provenBackupAt: backups?.latestProven?.at,
});
