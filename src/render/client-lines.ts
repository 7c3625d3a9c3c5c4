/** What `quorate status` says about the clients that exports were made for. */
import type { ClientsStatus } from "../engine/plan/clients/client-problems.js";
import { problemLines, type TextLayout } from "./error-text.js";
import { wrap } from "./wrap.js";

export function clientLines(clients: ClientsStatus | undefined, layout: TextLayout): string[] {
  if (clients === undefined) return [];
  const blocks = clients.problems.map((problem) => problemLines(problem, layout));
  if (clients.unknown.length > 0) {
    const text = `The endpoints of ${clients.unknown.join(", ")} are unknown, since an earlier quorate exported them. A new export records them.`;
    blocks.push(wrap(text, layout.width));
  }
  return blocks.flatMap((block) => ["", ...block]);
}
