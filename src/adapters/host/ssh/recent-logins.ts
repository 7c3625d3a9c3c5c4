/** Remembers the logins that have worked: a refusal right after them points to a rate limit. */
import { loginKey, type SshOptions, type SshTarget } from "./ssh-target.ts";

/** `ufw limit` counts for 30 seconds, and rules that are written by hand often for a minute. */
const recentMs = 60_000;

const lastLogins = new Map<string, number>();

export function noteLogin(target: SshTarget, options: SshOptions): void {
  lastLogins.set(loginKey(target, options), performance.now());
}

export const hasRecentLogin = (target: SshTarget, options: SshOptions): boolean =>
  performance.now() - (lastLogins.get(loginKey(target, options)) ?? -Infinity) < recentMs;
