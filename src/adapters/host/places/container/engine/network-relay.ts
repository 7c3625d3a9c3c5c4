/** The relay in a container's network. Each start of the container has a new network, and so needs another helper. */
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { digestOf } from "../../../../../base/files/digest.ts";
import { Relay, relayRequest } from "../relay.ts";
import { linesIn } from "../runtime.ts";
import { helperName } from "../volume-shell.ts";
import type { Engine } from "./engine.ts";
import { helperContainer } from "./beside-member.ts";
import type { Inspected } from "./inspected.ts";
import type { Way } from "./way.ts";

export class NetworkRelay {
  readonly #engine: Engine;
  readonly #member: string;
  readonly #image: string;
  #current: { readonly start: string; readonly relay: Relay } | undefined;
  #closing: Promise<unknown> = Promise.resolve();

  /** @param member the lasting name of its container */
  constructor(engine: Engine, member: string, image: string) {
    this.#engine = engine;
    this.#member = member;
    this.#image = image;
  }

  /** @param running the container now @returns 127.0.0.1:PORT @throws Error with the code ENETUNREACH */
  async routeTo(running: Inspected, { host, port }: Way): Promise<string> {
    const start = digestOf(running.State.StartedAt ?? "").slice(0, 8);
    if (this.#current?.start !== start) {
      void this.close();
      this.#current = { start, relay: this.#open(running, start) };
    }
    try {
      return await this.#current.relay.routeTo(host, port);
    } catch (error) {
      if (!(error instanceof QuorateError) || error.code !== "E_CONTAINER") throw error;
      const why = error.details.found?.split("\n").find((line) => /error/i.test(line)) ?? error.message;
      const message = `there is no route to the container ${this.#member}, and no helper of ${this.#image} (--helper-image) starts in its network: ${why}`;
      throw Object.assign(new Error(message, { cause: error }), { code: "ENETUNREACH" });
    }
  }

  /** A later `routeTo` opens it again. Never rejects. */
  async close(): Promise<void> {
    this.#closing = Promise.allSettled([this.#closing, this.#current?.relay.close()]).then(() => undefined);
    this.#current = undefined;
    await this.#closing;
  }

  #open(running: Inspected, start: string): Relay {
    const request = relayRequest(this.#image);
    const helper = helperContainer(this.#engine, `${this.#member}-${start}`, async () => running, request);
    const family = helperName(`${this.#member}-`, request);
    const replace = async (): Promise<void> => {
      await Promise.all([helper.start(), this.#removeEarlier(family, start)]);
    };
    return new Relay({ ...helper, start: replace });
  }

  /** An access keeps its helpers, so `serve` would collect one for each start of the member. */
  async #removeEarlier(family: string, start: string): Promise<void> {
    const filters = ["--filter=label=quorate=helper", `--filter=name=${family}`];
    const { stdout } = await this.#engine.attempt("ps", ...filters, "--format={{.Names}}");
    const earlier = linesIn(stdout.toString("utf8")).filter(
      (name) => name.slice(0, -start.length) === family && !name.endsWith(start),
    );
    if (earlier.length > 0) await this.#engine.attempt("rm", "--force", ...earlier);
  }
}
