/** Waits until a member that was started, or has had the fault of a drill, is connected with the others. */
import { QuorateError } from "../../base/errors/errors.ts";
import { brokenLinks } from "../observe/connections.ts";
import { everyone } from "../../cluster-file/spec.ts";
import type { Disturbance } from "../../adapters/host/host.ts";
import type { FactSource } from "../steps/step.ts";
import type { RunWorld } from "../../world/upkeep-world.ts";
import type { Watcher } from "./watcher.ts";

/** Milliseconds between two requests for connections while other effects are missing too. */
const pause = 1_000;
/** The same when only they are missing: half of the time for which the member has answered, within 25 and 250. */
const pauseAlone = (answering: number): number => Math.min(250, Math.max(25, answering / 2));

/**
 * Milliseconds for which connections may still be stalled after this has ended. TCP doubles its pause between
 * retransmissions, so the first one after a cut can be as late again as the cut has lasted.
 */
export const stalledMsAfter = (disturbance: Disturbance | undefined): number =>
  disturbance?.kind === "cut" ? disturbance.seconds * 1_000 : 0;

export class Connecting {
  readonly #member: string;
  readonly #world: RunWorld;
  readonly #watcher: Watcher;
  readonly #disturbance: Disturbance | undefined;
  #askedAt: number;
  /** Monotonic milliseconds of the member's first answer. */
  #answersSince: number | undefined;

  constructor(member: string, world: RunWorld, watcher: Watcher, disturbance?: Disturbance) {
    this.#member = member;
    this.#world = world;
    this.#watcher = watcher;
    this.#disturbance = disturbance;
    this.#askedAt = world.clock.elapsed();
  }

  /**
   * Requests the members' connections, less often while other effects on the network are missing too.
   * @param open sources that do not show the effect yet
   * @throws QuorateError E_NOT_CONNECTED when the member answers and is not connected in time
   */
  async look(open: readonly FactSource[]): Promise<void> {
    if (!open.includes("connections")) return;
    const now = this.#world.clock.elapsed();
    const isAlone = open.every((source) => source === "connections");
    if (now - this.#askedAt < (isAlone ? pauseAlone(now - (this.#answersSince ?? now)) : pause)) return;
    this.#askedAt = now;
    await this.#watcher.observeConnections();
    const facts = this.#watcher.facts().members[this.#member];
    if (facts?.connected === "yes") return;
    const tlsError = this.#tlsError();
    if (facts?.serving !== "yes" && facts?.peer !== "yes" && tlsError === undefined) return;
    this.#answersSince ??= now;
    if (now - this.#answersSince < this.#watcher.connectTimeout + stalledMsAfter(this.#disturbance)) return;
    const broken = brokenLinks(this.#watcher.observation().etcd, this.#id());
    // The others are connected with the member, so it may still be replaying its log.
    if (facts?.serving !== "yes" && broken.length === 0) return;
    throw await this.#failure(broken);
  }

  #id(): string {
    const own = this.#watcher.observation().etcd[this.#member];
    if (own?.state === "serving") return own.status.memberId;
    const host = this.#watcher.host(this.#member);
    return host?.reach === "reachable" && host.data.kind === "member" ? host.data.memberId : "";
  }

  #tlsError(): string | undefined {
    const { spec } = this.#watcher;
    const url = everyone(spec).find(({ name }) => name === this.#member)?.peer?.url;
    return url === undefined ? undefined : this.#world.cluster.peerTlsError(url);
  }

  async #failure(broken: readonly string[]): Promise<QuorateError> {
    const host = await this.#watcher.readLog(this.#member);
    const service = host?.reach === "reachable" ? host.service : undefined;
    const log = service?.logTail ?? [];
    const pairs = broken.length > 0 ? broken.join("; ") : "its connections are unknown";
    const hasKeptProcess = this.#disturbance?.kind === "cut" || this.#disturbance?.kind === "freeze";
    const state = hasKeptProcess ? "is still not connected" : "was started and is not connected";
    const message = `${this.#member} ${state} with the other members in both directions: ${pairs}`;
    return new QuorateError("E_NOT_CONNECTED", message, { where: this.#member, found: lastAbout(log).join("\n") });
  }
}

/** Texts with which Go reports a failed TLS handshake. */
const aboutTls = /x509: [^"]*|tls: [^"]*/;
const aboutNetwork = /i\/o timeout|no route to host|network is unreachable|connection refused|deadline exceeded/;

const lastAbout = (log: readonly string[]): readonly string[] => {
  const about = log.filter((line) => aboutTls.test(line) || aboutNetwork.test(line));
  return (about.length > 0 ? about : log).slice(-5);
};
