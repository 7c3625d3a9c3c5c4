/** What cannot be observed again after a restart: one file per cluster, replaced as a whole. */
import { mkdir } from "node:fs/promises";
import { dirname } from "node:path";
import * as z from "zod/mini";
import { replaceFile } from "../../base/files/durable-file.ts";
import { textNow } from "../../base/files/if-there.ts";
import { jsonIn } from "../../base/files/json.ts";
import { refuseNewerRecord } from "../../base/files/record-file.ts";
import { parseRecord } from "../../base/files/record-format.ts";
import { causeShape as cause, healingShape, incidentShape } from "../../jobs/heal/stored.ts";

const [text, number] = [z.string(), z.number()];
const { certainty } = cause.shape;
const problem = { kind: text, subject: text, severity: z.enum(["critical", "warning"]), message: text };
const alert = z.object({
  ...problem,
  next: text,
  since: number,
  named: z.optional(z.readonly(z.array(text))),
  cause: z.optional(cause),
  incidentCause: z.optional(z.object({ id: text, what: text, certainty })),
});
const pastAlert = z.object({
  ...problem,
  since: number,
  until: number,
  cause: z.optional(z.object({ what: text, certainty })),
  isCauseNamed: z.optional(z.literal(true)),
});
const notification = z.object({
  id: text,
  status: z.enum(["firing", "resolved"]),
  cluster: text,
  ...alert.shape,
  since: text,
  at: text,
  from: text,
  text,
});
const points = z.array(z.array(number));

const shape = z.object({
  format: z.literal(1),
  alerts: z.array(alert),
  pastAlerts: z.optional(z.array(pastAlert)),
  /** Alerts whose start was put into the outbox, and whose end was not. */
  reported: z.array(alert),
  outbox: z.array(z.object({ channel: text, notification })),
  jobs: z.record(
    text,
    z.object({ at: number, endedAt: number, ok: z.boolean(), message: text, run: z.optional(text), failures: number }),
  ),
  leader: z.optional(text),
  leaderChanges: number,
  /** Since when, by member. */
  learners: z.record(text, number),
  pendingSince: z.optional(number),
  /** The last drill in a journal: one of another machine, or one that was killed, has no report here. */
  drilledAt: z.optional(number),
  /** Newest first. */
  incidents: z.optional(z.array(incidentShape)),
  healing: z.optional(healingShape),
  points: z.object({ names: z.array(text), older: points, recent: points }),
});

export type Memory = z.output<typeof shape>;
export type Notification = z.output<typeof notification>;

export const emptyMemory = (): Memory => ({
  ...{ format: 1, alerts: [], reported: [], outbox: [], jobs: {}, leaderChanges: 0, learners: {} },
  points: { names: [], older: [], recent: [] },
});

/** undefined when there is no such file. @throws Error when it is damaged or cannot be read */
export function readMemory(path: string): Memory | undefined {
  const stored = textNow(path);
  if (stored === undefined) return undefined;
  parseRecord("state of serve", stored, path);
  const { data } = shape.safeParse(jsonIn(stored));
  if (data === undefined) throw new Error(`${path} is damaged`);
  return data;
}

export async function writeMemory(path: string, memory: Memory): Promise<void> {
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  refuseNewerRecord("state of serve", path);
  await replaceFile(path, JSON.stringify(memory));
}
