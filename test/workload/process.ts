/**
 * The workload as a separate process. Its clients can run in another network than the test, and do not wait while the
 * test computes. Input and output have one JSON value per line. Standard input has the options first, and then
 * commands. Standard output gets `{"started":true}`, and the verdict at the end. The process ends when its standard
 * input is closed.
 */
import { readFileSync, realpathSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { judge } from "../../src/jobs/drill/oracle/judge.ts";
import type { Limits, Verdict } from "../../src/jobs/drill/verdict.ts";
import { startWorkload, type WorkloadOptions } from "./clients/workload.ts";

export interface ProcessOptions extends Omit<WorkloadOptions, "endpoints" | "tls" | "user"> {
  readonly endpoints: readonly string[];
  /** Files in PEM, read at each new connection; none without TLS, and only the CA for clients without a certificate. */
  readonly files?: { readonly ca: string; readonly cert?: string; readonly key?: string } | undefined;
  readonly user?: { readonly name: string; readonly password: string } | undefined;
  /** Where to write the history, as JSON. By default, it is not written. */
  readonly history?: string | undefined;
}

/** A command. `begin` and `end` record the time between them as a named interval. */
export type Order =
  | { readonly do: "begin" | "end"; readonly name: string }
  | { readonly do: "endpoints"; readonly endpoints: readonly string[] }
  | { readonly do: "stop"; readonly limits?: Partial<Limits> | undefined };

export type Reported =
  | { readonly started: true }
  | { readonly verdict: Verdict; readonly history?: string }
  | { readonly failure: string };

const send = (reported: Reported): boolean => process.stdout.write(`${JSON.stringify(reported)}\n`);

/**
 * quorate replaces certificates by pointing a link to another folder, so all files are read from the resolved folder.
 */
const readResolved = (path: string): string => readFileSync(join(realpathSync(dirname(path)), basename(path)), "utf8");

async function run(): Promise<void> {
  const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
  const first = await lines.next();
  if (first.done === true) return;
  const { endpoints, files, user, history: file, ...options } = JSON.parse(first.value) as ProcessOptions;
  let current = endpoints;
  const load = await startWorkload({
    ...options,
    ...(user && { user: { name: user.name, password: async () => user.password } }),
    endpoints: () => current,
    tls: async () =>
      files && {
        ca: readResolved(files.ca),
        ...(files.cert !== undefined && { cert: readResolved(files.cert) }),
        ...(files.key !== undefined && { key: readResolved(files.key) }),
      },
  });
  send({ started: true });
  const open = new Map<string, { end: () => void; ended: Promise<void> }>();
  for (let line = await lines.next(); line.done !== true; line = await lines.next()) {
    const order = JSON.parse(line.value) as Order;
    if (order.do === "stop") {
      const history = await load.finish();
      if (file !== undefined) writeFileSync(file, JSON.stringify(history));
      send({ verdict: judge(history, order.limits), ...(file === undefined ? {} : { history: file }) });
      return;
    }
    if (order.do === "endpoints") current = order.endpoints;
    else if (order.do === "begin") {
      let end = (): void => undefined;
      const act = new Promise<void>((resolve) => (end = resolve));
      open.set(order.name, { end, ended: load.during(order.name, () => act) });
    } else {
      open.get(order.name)?.end();
      await open.get(order.name)?.ended;
    }
  }
  await load.finish();
}

run().catch((error: unknown) => {
  send({ failure: error instanceof Error ? (error.stack ?? error.message) : String(error) });
  process.exitCode = 1;
});
