/** `kubectl port-forward` to one port of one pod. It ends when a connection fails there, and is then opened again. */
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { within } from "../../../../../base/time/within.js";
import { kubectlFailure, type Kubectl } from "./kubectl.js";
import { QuorateError } from "../../../../../base/errors/errors.js";
import { runProgram } from "../program.js";

const openingMs = 30_000;

/** Runs its arguments until its input ends, so that they end with quorate, even when that is killed. */
const untilInputEnds = 'exec 3<&0; { cat <&3; kill $$; } >/dev/null 2>&1 & exec "$@" </dev/null 3<&-';

export class Forward {
  readonly #kubectl: Kubectl;
  readonly #args: readonly string[];
  #current: { readonly child: ChildProcessWithoutNullStreams; readonly address: Promise<string> } | undefined;

  constructor(kubectl: Kubectl, pod: string, port: number) {
    this.#kubectl = kubectl;
    this.#args = ["port-forward", "--address=127.0.0.1", `pod/${pod}`, `:${port}`];
  }

  get isOpen(): boolean {
    return this.#current !== undefined;
  }

  /** @returns 127.0.0.1:PORT @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED */
  address(): Promise<string> {
    if (this.#current !== undefined) return this.#current.address;
    const { argv, env } = this.#kubectl;
    const child = spawn("sh", ["-c", untilInputEnds, "sh", ...argv, ...this.#args], { env, detached: true });
    const current = { child, address: addressOf(child) };
    const forget = (): void => {
      child.stdin.destroy();
      if (this.#current === current) this.#current = undefined;
    };
    child.once("exit", forget).once("error", forget);
    current.address.catch(forget);
    this.#current = current;
    return current.address;
  }

  close(): void {
    this.#current?.child.stdin.destroy();
    this.#current?.child.kill();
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
