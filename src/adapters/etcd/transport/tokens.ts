/** Exchanges a user's password for the token that calls to one endpoint carry. */
import { setTimeout as pause } from "node:timers/promises";
import { milliseconds as now } from "../../../base/time/monotonic.ts";
import { within } from "../../../base/time/within.ts";
import { asEtcdError, EtcdError, failureCodes } from "../cluster.ts";
import { etcdErrorName } from "../keys/error-names.ts";
import { AuthDefinition, AuthenticateRequest } from "../proto/rpc.ts";
import type { Connection } from "./connection.ts";
import { coded, notSent } from "./failure.ts";
import { methodOf } from "./method.ts";
import { unary } from "./request.ts";
import type { Session } from "./session.ts";
import { grpcStatus } from "./status.ts";

export interface UserCredentials {
  readonly name: string;
  /** Called whenever a token is needed. */
  readonly password: () => Promise<string>;
  /** The password is a token already. */
  readonly isToken?: boolean | undefined;
  /** Connections to the other members. A learner checks no password, but accepts their tokens. */
  readonly others?: () => readonly Connection[];
}

export interface Ticket {
  /** undefined: authentication is not enabled. etcdctl then goes on without a token too. */
  readonly token: string | undefined;
  /** Another session may end at a restored member, where a simple token of before makes each call wait in vain. */
  readonly session: Session | undefined;
}

const authenticate = methodOf(AuthDefinition, AuthDefinition.methods.authenticate);

/** For one attempt, which all waiting calls share. Each of them has its own deadline. */
const attemptMs = 10_000;
const pauseMs = 100;
/** A member without a leader says so at once. If a later attempt has hung for this long, that answer is outdated. */
const freshMs = 2_000;

export class Tokens {
  readonly #connection: Connection;
  readonly #user: UserCredentials;
  #ticket: Ticket | undefined;
  #attempt: Promise<Ticket | EtcdError> | undefined;

  constructor(connection: Connection, user: UserCredentials) {
    this.#connection = connection;
    this.#user = user;
  }

  /** The result of the last login over the present session. */
  get held(): Ticket | undefined {
    return this.#ticket?.session === this.#connection.ready ? this.#ticket : undefined;
  }

  /** Does nothing when another call has replaced this ticket already. */
  discard(ticket: Ticket | undefined): void {
    if (this.#ticket === ticket) this.#ticket = undefined;
  }

  /**
   * A login is a Raft proposal, so it is repeated during an election.
   * @param deadline milliseconds
   * @throws EtcdError with `sent` false, since the call that needs the token was not sent
   */
  async obtain(deadline: number, signal?: AbortSignal): Promise<Ticket> {
    const end = now() + deadline;
    let last: EtcdError | undefined;
    let lastAt = 0;
    while (now() < end) {
      if (signal?.aborted === true)
        throw new EtcdError("status", "the call was cancelled", grpcStatus.CANCELLED, signal.reason, false);
      const answer = this.held ?? (await within(Math.min(pauseMs, end - now()), this.#share(), undefined));
      if (answer === undefined) continue;
      if (!(answer instanceof EtcdError)) return answer;
      if (!isPassing(answer)) throw new EtcdError(answer.kind, answer.parts, answer.status, answer.cause, false);
      last = answer;
      lastAt = now();
      await pause(pauseMs);
    }
    const reason = last?.message ?? `no answer within ${Math.round(deadline)} ms`;
    const isLeaderless = last !== undefined && etcdErrorName(last) === "NoLeader" && now() - lastAt < freshMs;
    const message = { url: this.#connection.address.url, reason: `the login was not completed: ${reason}` };
    throw notSent("deadline", message, Object.assign(coded(failureCodes.loginStalled), { isLeaderless }));
  }

  #share(): Promise<Ticket | EtcdError> {
    this.#attempt ??= this.#logIn()
      .catch(asEtcdError)
      .finally(() => (this.#attempt = undefined));
    return this.#attempt;
  }

  async #logIn(): Promise<Ticket> {
    const token = await this.#tokenFrom(this.#connection).catch((error: unknown) => this.#borrowAfter(error));
    this.#ticket = { token, session: this.#connection.ready };
    return this.#ticket;
  }

  async #borrowAfter(refusal: unknown): Promise<string | undefined> {
    if (etcdErrorName(asEtcdError(refusal)) !== "NotSupportedForLearner") throw refusal;
    // A password that was meant for TLS is never sent without it.
    const others = (this.#user.others?.() ?? []).filter(
      ({ address }) => address.secure === this.#connection.address.secure,
    );
    return Promise.any(others.map((other) => this.#tokenFrom(other))).catch(({ errors }: AggregateError) => {
      throw errors.map(asEtcdError).find((one) => etcdErrorName(one) === "AuthFailed") ?? refusal;
    });
  }

  async #tokenFrom(connection: Connection): Promise<string | undefined> {
    if (this.#user.isToken === true) return this.#user.password();
    const request = AuthenticateRequest.create({ name: this.#user.name, password: await this.#user.password() });
    try {
      // With `hasleader`, a member without a leader says so at once.
      const options = { deadline: attemptMs, metadata: { hasleader: "true" } };
      return (await unary(connection, authenticate, request, options)).token;
    } catch (error) {
      if (etcdErrorName(asEtcdError(error)) === "AuthNotEnabled") return undefined;
      throw error;
    }
  }
}

/** The member has no leader, has got another one, or has waited for a quorum in vain. */
function isPassing(error: EtcdError): boolean {
  const name = etcdErrorName(error) ?? "";
  return name === "NoLeader" || name === "LeaderChanged" || name.startsWith("Timeout") || error.kind === "deadline";
}
