/**
 * The calls of one client, with its connection, the token of its user and its default deadline. It logs in, and repeats
 * a call only when etcd has refused its token. A status is first asked without a token, since a login needs a quorum.
 */
import { EtcdError } from "../cluster.ts";
import { isStaleToken, refusalIn } from "../keys/error-names.ts";
import type { DeepPartial } from "../proto/rpc.ts";
import type { CallOptions } from "./call.ts";
import type { Connection } from "./connection.ts";
import { methodOf, type Definition, type Method } from "./method.ts";
import { serverStream, unary } from "./request.ts";
import { Tokens, type Ticket, type UserCredentials } from "./tokens.ts";

export type { UserCredentials };

/** Sends a call with these options. It is run again when etcd refuses the token, which it does before any change. */
export type Send<Result> = (options: CallOptions) => Promise<Result>;

export interface LoginRules {
  /** Log in only when etcd demands it. A login needs a quorum, and many releases report their status without one. */
  readonly onDemand?: boolean;
  /** Renew the token after "permission denied" too, which is how older releases refuse an expired one in a watch. */
  readonly doubtsDenial?: boolean;
}

/** Users or roles may change again between a login and the call, which outdates a JWT. */
const mostAttempts = 3;

/** Milliseconds. */
const usualDeadline = 15_000;

export class Caller {
  readonly connection: Connection;
  readonly deadline: number;
  readonly #tokens: Tokens | undefined;

  /**
   * @param user undefined: etcd takes the user from the client certificate
   * @param deadline default deadline of unary calls, and of the login before a stream, in milliseconds
   */
  constructor(connection: Connection, user?: UserCredentials, deadline = usualDeadline) {
    this.connection = connection;
    this.#tokens = user && new Tokens(connection, user);
    this.deadline = deadline;
  }

  /** @throws EtcdError. */
  unary<Request, Response>(
    method: Method<Request, Response>,
    request: Request,
    options: CallOptions = {},
    rules: LoginRules = {},
  ): Promise<Response> {
    const call = { deadline: this.deadline, ...options };
    return this.authorized(call, (authorized) => unary(this.connection, method, request, authorized), rules);
  }

  /** No default deadline. @throws EtcdError. */
  serverStream<Request, Response>(
    method: Method<Request, Response>,
    request: Request,
    options: CallOptions = {},
  ): AsyncGenerator<Response, void, undefined> {
    return this.authorizedStream(options, (authorized) => serverStream(this.connection, method, request, authorized));
  }

  /** etcd checks the token before its first response, so only until then is the stream opened again. */
  async *authorizedStream<Response>(
    options: CallOptions,
    open: (options: CallOptions) => AsyncGenerator<Response, void, undefined>,
    rules: LoginRules = {},
  ): AsyncGenerator<Response, void, undefined> {
    const begin = async (authorized: CallOptions) => {
      const responses = open(authorized);
      return { responses, first: await responses.next() };
    };
    const { responses, first } = await this.authorized(options, begin, rules);
    try {
      if (first.done !== true) yield first.value;
      yield* responses;
    } finally {
      await responses.return();
    }
  }

  /**
   * Logs in where that is needed. The deadline begins anew after the first login, whose password hash may take most of
   * it on a member that is healthy.
   * @throws EtcdError
   */
  authorized<Result>(options: CallOptions, send: Send<Result>, rules: LoginRules = {}): Promise<Result> {
    return this.#tokens === undefined ? send(options) : this.#withLogin(this.#tokens, options, send, rules);
  }

  async #withLogin<Result>(
    tokens: Tokens,
    options: CallOptions,
    send: Send<Result>,
    rules: LoginRules,
  ): Promise<Result> {
    const time = this.connection.identityTime;
    const deadline = options.deadline ?? this.deadline;
    let end = time.now() + deadline;
    let hasLoggedIn = false;
    const left = (): number => Math.max(1, end - time.now());
    for (let attempt = 1; ; attempt += 1) {
      await this.connection.established(left());
      const held = tokens.held;
      const isPutOff = rules.onDemand === true && attempt === 1;
      // A call that may take minutes, such as a hash, must not wait so long for a quorum to log in with.
      const loginMs = Math.min(left(), Math.max(this.deadline, usualDeadline));
      const ticket = held ?? (isPutOff ? undefined : await tokens.obtain(loginMs, options.signal));
      if (ticket !== held && !hasLoggedIn) end = time.now() + deadline;
      hasLoggedIn ||= ticket !== held;
      try {
        return await send(
          withToken(options.deadline === undefined ? options : { ...options, deadline: left() }, ticket),
        );
      } catch (error) {
        if (!(error instanceof EtcdError) || attempt === mostAttempts) throw error;
        const isDoubtful = ticket === held && (ticket?.token === undefined || rules.doubtsDenial === true);
        if (!isStaleToken(error) && !(isDoubtful && refusalIn(error.message) !== undefined)) throw error;
        tokens.discard(ticket);
      }
    }
  }
}

const withToken = (options: CallOptions, ticket: Ticket | undefined): CallOptions =>
  ticket?.token === undefined ? options : { ...options, metadata: { ...options.metadata, token: ticket.token } };

/** Unary calls of one service. A field that a request leaves out has its zero value. */
export function serviceOf(caller: Caller, service: { readonly fullName: string }, rules: LoginRules = {}) {
  return <Request, Response>(
    definition: Definition<Request, Response>,
    request: DeepPartial<NoInfer<Request>>,
    deadline: number,
  ): Promise<Response> =>
    caller.unary(methodOf(service, definition), definition.requestType.create(request), { deadline }, rules);
}
