/** A slow link between the hosts of a lab and an operator who is far away. The hosts stay close to each other. */
import { spawn, type ChildProcessByStdio } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { must } from "../../test/lab/execute.ts";
import { project } from "../../test/lab/folders.ts";
import type { Lab } from "../../test/lab/lab.ts";
import { inside, namespaceOf } from "../../test/lab/network.ts";
import { priorityLauncher } from "../apart.ts";

const roundTripMs = 50;
/** Of each direction. All hosts share it. */
const usualBitsPerSecond = 100e6;
const addresses = { operator: "10.99.0.2", router: "10.99.0.1" };

/** What one run has cost. */
export interface Crossing {
  readonly tookMs: number;
  /** TCP's payload in both directions. */
  readonly bytes: number;
  /** Half the number of turns of direction in series. */
  readonly roundTrips: number;
}

export class Link {
  /** The same lab, in which commands run at the far end of the link. */
  readonly far: Lab;
  readonly #relay: ChildProcessByStdio<Writable, Readable, null>;
  readonly #answers: AsyncIterator<string, undefined>;

  private constructor(lab: Lab, namespace: string, program: string) {
    this.far = lab.seenFrom(namespace);
    // A real link does not wait for a processor.
    const relay = [...priorityLauncher(), program, "near", "far", String(roundTripMs / 2)];
    const [command = "", ...args] = inside(lab.name, relay);
    this.#relay = spawn(command, args, { stdio: ["pipe", "pipe", "inherit"] });
    this.#answers = createInterface(this.#relay.stdout)[Symbol.asyncIterator]();
  }

  /** The link ends with the lab. @throws Error without a C compiler or /dev/net/tun */
  static async to(lab: Lab): Promise<Link> {
    const namespace = namespaceOf(lab.name, "far");
    const link = new Link(lab, namespace, await (compiled ??= compileRelay()));
    // The first answer shows that the devices exist.
    await link.#restartCount(usualBitsPerSecond);
    await must(["ip", "netns", "add", namespace]);
    const { operator, router } = addresses;
    await configure(lab.name, [`link set far netns ${namespace}`, ...cable("near", router, operator)]);
    await configure(namespace, ["link set lo up", ...cable("far", operator, router), "route add default dev far"]);
    return link;
  }

  /** @param act returns the milliseconds that count @param bitsPerSecond Infinity leaves only the delay */
  async measure(act: () => Promise<number>, bitsPerSecond = usualBitsPerSecond): Promise<Crossing> {
    await this.#restartCount(bitsPerSecond);
    const tookMs = await act();
    return { tookMs, ...(await this.#restartCount(usualBitsPerSecond)) };
  }

  /** @returns what has crossed since the last call */
  async #restartCount(bitsPerSecond: number): Promise<Omit<Crossing, "tookMs">> {
    this.#relay.stdin.write(`${bitsPerSecond === Infinity ? 0 : bitsPerSecond}\n`);
    const { value: line } = await this.#answers.next();
    if (line === undefined) throw new Error("the relay of the link has ended");
    const [bytes = 0, turns = 0] = line.split(" ").map(Number);
    return { bytes, roundTrips: Math.ceil(turns / 2) };
  }
}

let compiled: Promise<string> | undefined;

async function compileRelay(): Promise<string> {
  const program = join(project, ".cache", "bench", "relay");
  await must(["cc", "-O2", "-o", program, join(project, "bench", "far", "relay.c")]).catch((cause: unknown) => {
    throw new Error("the link's relay could not be compiled; it needs `apt-get install gcc libc6-dev`", { cause });
  });
  return program;
}

const cable = (device: string, own: string, peer: string): string[] => [
  `addr add ${own} peer ${peer} dev ${device}`,
  `link set ${device} txqueuelen 10000 up`,
];

const configure = (namespace: string, commands: readonly string[]): Promise<string> =>
  must(["ip", "-netns", namespace, "-batch", "-"], { input: `${commands.join("\n")}\n` });
