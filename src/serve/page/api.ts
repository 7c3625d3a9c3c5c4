/** Calls to the server. The session is in the storage of this origin, which other ports of the host cannot read. */
import type { Refusal } from "../web/protocol.ts";
import { t } from "./words.ts";

export const isSignedIn = (): boolean => localStorage.getItem("session") !== null;

/** Change what is stored, and draw the page again, as a change in another tab does. */
export function store(key: "session" | "language" | "theme", value: string | undefined): void {
  if (value === undefined) localStorage.removeItem(key);
  else localStorage.setItem(key, value);
  dispatchEvent(new Event("storage"));
}

export async function request(path: string, init: RequestInit): Promise<Response> {
  const session = localStorage.getItem("session");
  const headers = { "Content-Type": "application/json", Authorization: `Bearer ${session}` };
  const response = await fetch(`api/${path}`, { ...init, headers });
  const hasEnded = response.status === 401 && path !== "sign-in" && session === localStorage.getItem("session");
  if (hasEnded) store("session", undefined);
  return response;
}

export type Answer<T> = { readonly value?: T; readonly refusal?: Refusal };

/** Planning waits for hosts that do not answer. */
const timeoutMs = 300_000;

/** POST when there is a body, else GET. Never rejects. */
export async function call<T>(path: string, body?: object): Promise<Answer<T>> {
  try {
    const post = body && { method: "POST", body: JSON.stringify(body) };
    const response = await request(path, { ...post, signal: AbortSignal.timeout(timeoutMs) });
    const json: unknown = await response.json();
    return response.ok ? { value: json as T } : { refusal: json as Refusal };
  } catch {
    const next = t("A run may have started all the same; see the list of runs.");
    return { refusal: { code: "", message: t("quorate serve did not answer."), next } };
  }
}

export async function signIn(token: string): Promise<Refusal | undefined> {
  const { value, refusal } = await call<{ session: string }>("sign-in", { token });
  if (value !== undefined) store("session", value.session);
  return refusal;
}

/** Only the server can end a session, so it is kept for another attempt. @returns whether it has ended */
export async function signOut(): Promise<boolean> {
  const { refusal } = await call("sign-out", {});
  if (refusal === undefined) store("session", undefined);
  return !isSignedIn();
}
