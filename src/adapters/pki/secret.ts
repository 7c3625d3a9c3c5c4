import { Secret } from "../../base/errors/secret.ts";

export { Secret };

/** Asks for the passphrase of the CA's key, to protect a new key or unlock an existing one; undefined when none. */
export type AskPassphrase = (purpose: "protect" | "unlock") => Promise<Secret | string | undefined>;

/** The plain text of an answer; undefined when there is no answer or it is empty. */
export function revealed(answer: Secret | string | undefined): string | undefined {
  const text = answer instanceof Secret ? answer.reveal() : answer;
  return text === "" ? undefined : text;
}
