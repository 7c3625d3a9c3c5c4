/** What each member showed, and the end of its log. */
import { html } from "hono/html";
import type { StatusEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence, MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { card, table, type Content, type Markup } from "./markup.ts";

export const statusOf = ({ api }: MemberEvidence): StatusEvidence | undefined =>
  api?.state === "serving" ? api : undefined;

export function membersCard({ members }: ClusterEvidence): Content {
  if (members.length === 0) return undefined;
  const hasApi = members.some(({ api }) => api !== undefined);
  const hasHosts = members.some(({ host }) => host !== undefined);
  return card(
    "Members",
    table<MemberEvidence>(members, {
      Name: ({ name }) => name,
      ID: ({ id }) => id,
      Version: ({ version }) => version,
      ...(hasApi && {
        State: stateOf,
        Term: (member) => statusOf(member)?.raftTerm.toString(),
        Revision: (member) => statusOf(member)?.revision.toString(),
      }),
      ...(hasHosts && { Process: ({ host }) => (host?.state === "reached" ? host.process.state : host?.why) }),
    }),
  );
}

function stateOf({ id, api }: MemberEvidence): string | undefined {
  if (api?.state !== "serving") return api && `${api.state}: ${api.why}`;
  if (api.leaderId === undefined) return "has no leader";
  if (api.isLearner) return "learner";
  return api.leaderId === id ? "leader" : "follower";
}

export function logsCard({ members }: ClusterEvidence): Content {
  const logs = members.flatMap(({ name, log, api }): Markup[] => {
    if (log === undefined || log.tail.length === 0) return [];
    const tail = html`<pre class="log" role="region" aria-label="Log of ${name}" tabindex="0">
${log.tail.join("\n")}</pre>`;
    return [
      html`<details ${api?.state === "silent" && "open"}>
        <summary>${name}</summary>
        ${tail}
      </details>`,
    ];
  });
  return logs.length === 0 ? undefined : card("The last lines of the logs", ...logs);
}
