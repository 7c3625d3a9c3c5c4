/** `kubectl port-forward` to one port of one pod. It ends when a connection fails there, and is then opened again. */
import type { ChildProcessWithoutNullStreams } from "node:child_process";
import { within } from "../../../../../base/time/within.ts";
import { PerAccess } from "../../../access.ts";
import { spawnTied } from "../../../spawn-tied.ts";
import { kubectlFailure, type Kubectl } from "./kubectl.ts";
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { runProgram } from "../program.ts";

const openingMs = 30_000;

interface Running {
  readonly child: ChildProcessWithoutNullStreams;
  readonly address: Promise<string>;
}

const isAlive = ({ child }: Running): boolean => !child.stdin.destroyed;

function end({ child }: Running): void {
  child.stdin.destroy();
  child.kill();
}

/** A failed connection ends all others, so a forward has one user at a time. It waits here for the next one. */
class IdleForwards {
  readonly #idle: Running[] = [];
  #isClosed = false;

  take(): Running | undefined {
    const running = this.#idle.shift();
    return running === undefined || isAlive(running) ? running : this.take();
  }

  put(running: Running): void {
    if (this.#isClosed) end(running);
    else this.#idle.push(running);
  }

  close(): void {
    this.#isClosed = true;
    this.#idle.splice(0).forEach(end);
  }
}

const idleForwards = new PerAccess<IdleForwards>();

export class Forward {
  readonly #kubectl: Kubectl;
  readonly #args: readonly string[];
  #current: Running | undefined;
  #idle: IdleForwards | undefined;

  constructor(kubectl: Kubectl, pod: string, port: number) {
    this.#kubectl = kubectl;
    this.#args = ["port-forward", "--address=127.0.0.1", `pod/${pod}`, `:${port}`];
  }

  get isOpen(): boolean {
    return this.#current !== undefined && isAlive(this.#current);
  }

  /**
   * @param key a forward that the access has left is used only if this is the same
   * @returns 127.0.0.1:PORT @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED
   */
  address(key?: unknown): Promise<string> {
    if (this.#current !== undefined && this.isOpen) return this.#current.address;
    const argv = [...this.#kubectl.argv, ...this.#args];
    this.#idle = idleForwards.get([argv, key], (access) => access.ownConnection(new IdleForwards()));
    this.#current = this.#idle?.take() ?? start(argv, this.#kubectl.env);
    return this.#current.address;
  }

  close(): void {
    if (this.#current === undefined) return;
    if (this.#idle === undefined) end(this.#current);
    else this.#idle.put(this.#current);
    this.#current = undefined;
  }
}

/** A pod that does not run takes no forward, so the permission is asked for. @throws QuorateError E_CONTAINER_DENIED */
export async function demandForwarding({ argv, env, namespace }: Kubectl, pod: string): Promise<void> {
  // Either verb is enough for one of kubectl's two protocols.
  for (const verb of ["create", "get"]) {
    const { stdout } = await runProgram(
      [...argv, "auth", "can-i", verb, `pods/${pod}`, "--subresource=portforward"],
      env,
    );
    if (!/^no\b/.test(stdout.toString("utf8"))) return;
  }
  throw new QuorateError("E_CONTAINER_DENIED", "Kubernetes does not let this user create pods/portforward", {
    next: `ask for a Role in ${namespace} with the rule {apiGroups: [""], resources: [pods/portforward], verbs: [get, create]}`,
  });
}

function start(argv: readonly string[], env: NodeJS.ProcessEnv): Running {
  const child = spawnTied(argv, env);
  const address = addressOf(child);
  const forget = (): void => void child.stdin.destroy();
  child.once("exit", forget).once("error", forget);
  address.catch(forget);
  return { child, address };
}

async function addressOf(child: ChildProcessWithoutNullStreams): Promise<string> {
  let stdout = "";
  let stderr = "";
  child.stdin.on("error", () => undefined);
  child.stderr.on("data", (chunk: Buffer) => (stderr = `${stderr}${chunk.toString()}`.slice(-4_000)));
  const announced = new Promise<string | undefined>((resolve) => {
    child.stdout.on("data", (chunk: Buffer) => {
      stdout = `${stdout}${chunk.toString()}`.slice(-1_000);
      const address = /Forwarding from (127\.0\.0\.1:\d+) /.exec(stdout)?.[1];
      if (address !== undefined) resolve(address);
    });
    child.once("close", () => resolve(undefined)).once("error", () => resolve(undefined));
  });
  const address = await within(openingMs, announced, undefined);
  if (address === undefined) throw kubectlFailure("port-forward", stderr);
  return address;
}
