/** age does not encrypt for post-quantum and classic recipients together. A repair must still load such a file. */
import { classicAmongPostQuantum } from "../backup-spec.ts";
import type { Connection } from "../connection.ts";
import type { Problem } from "../problem.ts";

export function recipientWarnings({ backup }: Pick<Connection, "backup">): Problem[] {
  const classic = classicAmongPostQuantum(backup?.recipients ?? []);
  if (classic.length === 0) return [];
  return [
    {
      code: "E_BACKUP_KEY",
      severity: "warning",
      path: ["backup", "encrypt", "recipients"],
      message: "no backup can be taken, since age does not encrypt for post-quantum and classic recipients together",
      found: `the classic ${classic.join(", ")}`,
      next: "name only recipients that begin with age1pq1 or age1tagpq1, or only others",
    },
  ];
}
