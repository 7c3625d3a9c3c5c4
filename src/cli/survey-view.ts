/** Says which hosts are examined while a plan is made: a live line on a terminal, and elsewhere after a long silence. */
import { longestSilenceMs } from "../engine/apply/events.ts";
import type { JobEvent } from "../jobs/events.ts";
import { cut, fitted } from "../render/wrap.ts";
import type { Session } from "./session.ts";

export function surveyView(session: Session): (event: JobEvent) => void {
  let timer: NodeJS.Timeout | undefined;
  return (event) => {
    const { terminal, json, layout } = session;
    const isLive = terminal.interactive && !json;
    if (event.type === "survey-ended") {
      clearTimeout(timer);
      if (isLive) session.live([]);
    }
    if (event.type !== "survey-started") return;
    const text = `Examining ${event.hosts.length > 0 ? event.hosts.join(", ") : "the members"} …`;
    if (isLive) session.live([cut(text, layout.width - 1)]);
    else timer = setTimeout(() => session.note(...fitted([text], layout.width)), longestSilenceMs).unref();
  };
}
