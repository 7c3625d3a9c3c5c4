/** Ends the record of `quorate stop MEMBER` once the member has run again. Alerts need that also without healing. */
import { endStops } from "../../../jobs/heal/end-stops.ts";
import type { Watched } from "../watched.ts";

export async function stopsTurn(watched: Watched): Promise<void> {
  const isInCharge = watched.duty?.role === "active" && watched.busy === undefined;
  if (watched.hosts.fresh?.hasEndedStops !== true || !isInCharge) return;
  const ended = await watched.observing(endStops);
  if (ended === "locked") return;
  for (const member of ended) watched.log("info", `the stop of ${member} is over, and its record is removed`);
  watched.wake("hosts");
}
