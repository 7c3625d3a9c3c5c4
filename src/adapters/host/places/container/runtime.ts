/** What Kubernetes and the container engines have in common. */
import type { StopEffect } from "../../host.ts";
import type { Shell } from "../../shell.ts";
import type { Container } from "./container.ts";

/** A container with a shell, on the volumes of a member. Runs share it, so that they see each other's lock. */
export interface HelperContainer {
  /** Tells it from the helpers of other members, namespaces and engines. */
  readonly id: string;
  /** false: it must not serve a later phase of the command, since what its start sets off has to be asked again. */
  mayStay?(): boolean;
  /** `guardedHelper` asks before each start what that would set off. An engine's helper sets off nothing. */
  effects?(): Promise<readonly StopEffect[]>;
  /** Start it, unless it runs. @param user UID:GID; by default that of the member, where its runtime tells */
  start(user?: string): Promise<void>;
  /** Returns at once, like `openLocalShell`. */
  openShell(): Shell;
  /** Absent where the runtime enters a container only as its own user. */
  openRootShell?(): Shell;
  remove(): Promise<void>;
}

export interface HelperRequest {
  readonly image: string;
  /** Mount points of the member. */
  readonly volumes: readonly string[];
  /** The helper passes connections on to the members, and has a name of its own. */
  readonly isRelay?: true;
  /** For a drill: another helper, which is privileged and among the processes of its machine. */
  readonly privileged?: { readonly command: readonly string[] } | undefined;
}

export interface OpenedContainer extends Container {
  helper(request: HelperRequest): HelperContainer;
  close(): Promise<void>;
}

/** Milliseconds after which a start counts as one that has lasted. */
export const lastingMs = 30_000;

export const notRunning = (what: string): Error =>
  Object.assign(new Error(`${what} does not run`), { code: "ECONNREFUSED" });

export const linesIn = (text: string): string[] => text.split("\n").filter((line) => line !== "");

/** One reading that several callers share, since each starts a program. */
export class SharedReading<T> {
  readonly #read: () => Promise<T>;
  #last: { readonly at: number; readonly value: Promise<T>; hasEnded: boolean } | undefined;

  constructor(read: () => Promise<T>) {
    this.#read = read;
  }

  /** @param maxAgeMs counted from when the reading began. One that is under way is shared, so that none pile up */
  get(maxAgeMs: number): Promise<T> {
    const now = performance.now();
    if (this.#last !== undefined && (!this.#last.hasEnded || now - this.#last.at <= maxAgeMs)) return this.#last.value;
    const reading = { at: now, value: this.#read(), hasEnded: false };
    const end = (): void => void (reading.hasEnded = true);
    void reading.value.then(end, end);
    this.#last = reading;
    return reading.value;
  }

  /** For after a change. */
  forget(): void {
    this.#last = undefined;
  }
}

/** Milliseconds for which a reading serves as a member's state, and as the way to its ports. */
export const maxAge = { state: 200, route: 1_000 } as const;
