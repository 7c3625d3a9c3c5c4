import { byHand } from "../../../../base/errors/advice.ts";
import type { Judge } from "../../finding.ts";
import { increase, intervalMs, latestValue } from "../metrics.ts";
import { countText, msText } from "./figures.ts";

const watchers = "etcd_debugging_mvcc_watcher_total";

export const leakedWatches: Judge = {
  id: "leaked-watches",
  texts: [watchers],
  cause: "a member has over 10,000 watches, and their number rises",
  remedy: "restart or repair the client that opens watches and never cancels them",
  judge: (evidence) =>
    evidence.members.flatMap(({ name, metrics }) => {
      const count = latestValue(metrics, watchers) ?? 0;
      const gained = increase(metrics, watchers) ?? 0;
      if (count < 10_000 || gained < 30) return [];
      const interval = msText(intervalMs(metrics) ?? 0);
      const streams = latestValue(metrics, "etcd_debugging_mvcc_watch_stream_total");
      return {
        members: [name],
        symptom: `watches pile up on ${name}, and each takes memory`,
        what: "a client may open watches and cancel none",
        impact: "risk",
        certainty: "possible",
        evidence: [
          `${name} has ${countText(count)} watches, ${countText(gained)} more than ${interval} before`,
          ...(streams === undefined ? [] : [`streams that hold them: ${countText(streams)}`]),
        ],
        test: "look again in ten minutes: a leak only rises, and clients that are starting level off",
        remedies: [byHand`restart the clients of ${name} one by one until the number falls, and repair that one`],
      };
    }),
};
