import type { Health, MemberHealth } from "../engine/observe/health.ts";
import { healthLines, healthSummary } from "../render/health-lines.ts";
import { verdictLines } from "../render/verdict-text.ts";
import { fitted } from "../render/wrap.ts";
import { invocationOf } from "./connection/access.ts";
import type { Session } from "./session.ts";

export function printHealth(session: Session, health: Health): void {
  // Scripts read one line per member.
  const width = session.terminal.interactive ? session.layout.width : Infinity;
  const linesOf = (member: MemberHealth): string[] => healthLines(member, width);
  if (health.members.every(({ healthy }) => healthy)) session.print(...health.members.flatMap(linesOf));
  else for (const member of health.members) session[member.healthy ? "print" : "note"](...linesOf(member));
  // Standard output has only the lines that etcdctl prints too, so that scripts written for etcdctl work.
  if (health.remarks.length > 0 || !health.healthy)
    session.note(...fitted(healthSummary(health), session.layout.width));
  if (health.verdict !== undefined)
    session.note(...verdictLines("The cluster", health.verdict, session.layout, invocationOf(session)));
}
