import { inspect } from "node:util";

const redacted = "[redacted]";

/** A value that must stay secret: printing, logging or serialising it gives `[redacted]`. */
export class Secret {
  readonly #value: string;

  constructor(value: string) {
    this.#value = value;
  }

  /** The value itself, for the one call that needs it. */
  reveal(): string {
    return this.#value;
  }

  toString(): string {
    return redacted;
  }

  toJSON(): string {
    return redacted;
  }

  [inspect.custom](): string {
    return redacted;
  }
}

/** Asks for the passphrase of the CA's key, to protect a new key or unlock an existing one; undefined when none. */
export type AskPassphrase = (purpose: "protect" | "unlock") => Promise<Secret | string | undefined>;

/** The plain text of an answer; undefined when there is no answer or it is empty. */
export function revealed(answer: Secret | string | undefined): string | undefined {
  const text = answer instanceof Secret ? answer.reveal() : answer;
  return text === "" ? undefined : text;
}
