/** Runs the workload in a separate process, which may be in another network. */
import type { ChildProcess } from "node:child_process";
import { createInterface } from "node:readline";
import type { Order, ProcessOptions, Reported } from "./process.ts";
import type { Limits, Verdict } from "../../src/jobs/drill/verdict.ts";
import { workloadProgram } from "./program.ts";

export interface Clients {
  /** Records the time that `act` takes as a named interval. The intervals "change" and "control" are compared. */
  during<T>(name: string, act: () => Promise<T>): Promise<T>;
  /** Waits for this many milliseconds, and records them as the interval "control". */
  control(milliseconds: number): Promise<void>;
  /** Replaces the endpoints that the clients fall back on. */
  endpoints(endpoints: readonly string[]): void;
  /** Ends the clients. Can be called once. */
  stop(limits?: Partial<Limits>): Promise<Verdict>;
  /** Ends them without a verdict; does nothing when they have ended. */
  kill(): Promise<void>;
}

/**
 * Resolves when the clients have started. @throws Error with the process's output when they cannot start
 * @param start spawns a command with pipes
 */
export async function startClients(
  start: (argv: readonly [string, ...string[]]) => ChildProcess,
  options: ProcessOptions,
): Promise<Clients> {
  const child = start([process.execPath, await workloadProgram()]);
  const { stdin, stdout, stderr } = child;
  if (stdin === null || stdout === null || stderr === null) throw new Error("the clients need pipes");
  const errors: Buffer[] = [];
  stderr.on("data", (chunk: Buffer) => errors.push(chunk));
  stdin.on("error", () => undefined); // the missing answer reports it
  const ended = new Promise<void>((resolve) => child.once("close", () => resolve()));
  const lines = createInterface({ input: stdout })[Symbol.asyncIterator]();
  const send = (order: Order | ProcessOptions): boolean => stdin.write(`${JSON.stringify(order)}\n`);
  const receive = async (): Promise<Reported> => {
    const line = await lines.next();
    const reported: Reported =
      line.done === true ? { failure: Buffer.concat(errors).toString() } : (JSON.parse(line.value) as Reported);
    if ("failure" in reported) throw new Error(`the clients ended: ${reported.failure}`);
    return reported;
  };

  send(options);
  await receive();
  const clients: Clients = {
    async during(name, act) {
      send({ do: "begin", name });
      try {
        return await act();
      } finally {
        send({ do: "end", name });
      }
    },
    control: (milliseconds) =>
      clients.during("control", () => new Promise<void>((resolve) => setTimeout(resolve, milliseconds))),
    endpoints: (endpoints) => void send({ do: "endpoints", endpoints }),
    async stop(limits) {
      send({ do: "stop", limits });
      const reported = await receive();
      stdin.end();
      await ended;
      if (!("verdict" in reported))
        throw new Error(`the clients sent ${JSON.stringify(reported)} instead of a verdict`);
      return reported.verdict;
    },
    async kill() {
      if (child.exitCode === null && child.signalCode === null) child.kill("SIGKILL");
      await ended;
    },
  };
  return clients;
}

/** Converts the output of `quorate export etcdctl` to options for the clients. */
export function clientOptions(
  exported: string,
): Pick<ProcessOptions, "endpoints"> & { readonly files?: Required<NonNullable<ProcessOptions["files"]>> } {
  const value = (name: string): string | undefined =>
    new RegExp(`^(?:export )?ETCDCTL_${name}=['"]?([^'"\\n]*)['"]?$`, "m").exec(exported)?.[1];
  const [ca, cert, key] = [value("CACERT"), value("CERT"), value("KEY")];
  const endpoints = value("ENDPOINTS")?.split(",") ?? [];
  if (endpoints.length === 0) throw new Error(`no endpoints in:\n${exported}`);
  if (ca === undefined || cert === undefined || key === undefined) return { endpoints };
  return { endpoints, files: { ca, cert, key } };
}
