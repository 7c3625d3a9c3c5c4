import type { Health } from "../engine/observe/health.js";
import { healthLine, healthSummary } from "../render/health-lines.js";
import { verdictLines } from "../render/verdict-text.js";
import type { Session } from "./session.js";

export function printHealth(session: Session, health: Health): void {
  if (health.members.every(({ healthy }) => healthy)) session.print(...health.members.map(healthLine));
  else for (const member of health.members) session[member.healthy ? "print" : "note"](healthLine(member));
  // Standard output has only the lines that etcdctl prints too, so that scripts written for etcdctl work.
  if (health.remarks.length > 0 || !health.healthy) session.note(...healthSummary(health));
  if (health.verdict !== undefined) session.note(...verdictLines("The cluster", health.verdict, session.layout));
}
