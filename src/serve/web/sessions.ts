/** Who is signed in. Sessions survive a restart, and end when the user's token is replaced. */
import * as z from "zod/mini";
import { sha256Of } from "../../base/files/digest.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { textNow } from "../../base/files/if-there.ts";
import { parseRecord, recordText } from "../../base/files/record-format.ts";
import type { User } from "./protocol.ts";
import { newToken } from "./tokens.ts";

/** A viewer's page may stay open on a wall; an operator's session lasts for a shift. */
const lifetimeMs = { viewer: 30 * 86_400_000, operator: 12 * 3_600_000, code: 600_000 } as const;
const sessionsPerUser = 50;

/** `secret` and `token` are the SHA-256 of the session's own secret and of the user's token. */
const grantShape = z.object({ secret: z.string(), token: z.string(), until: z.number() });
type Grant = z.output<typeof grantShape>;

export type Sessions = ReturnType<typeof openSessions>;

/** @param users by the SHA-256 of their tokens @param now milliseconds since the epoch */
export function openSessions(file: string, users: ReadonlyMap<string, User>, now: () => number = Date.now) {
  let sessions =
    z.array(grantShape).safeParse(parseRecord("sessions.json", textNow(file) ?? "", file).value).data ?? [];
  let codes: Grant[] = [];
  let saving = Promise.resolve();
  const save = (): Promise<void> =>
    (saving = saving.catch(() => undefined).then(() => replaceFile(file, recordText("sessions.json", sessions))));
  const tokenOf = (secret: string, grants: readonly Grant[]): string => {
    const digest = sha256Of(secret);
    return grants.find((grant) => grant.secret === digest && grant.until > now())?.token ?? digest;
  };
  return {
    /** @param secret of a session, or a user's token */
    userOf: (secret: string): User | undefined => users.get(tokenOf(secret, sessions)),

    /** A secret that signs the first user in, once and within ten minutes. */
    oneTimeCode(): string {
      const [token = ""] = users.keys();
      const code = newToken();
      codes.push({ secret: sha256Of(code), token, until: now() + lifetimeMs.code });
      return code;
    },

    /** @param secret a user's token or a one-time code; a session cannot prolong itself */
    async signIn(secret: string): Promise<{ readonly session: string; readonly user: User } | undefined> {
      const token = tokenOf(secret, codes);
      codes = codes.filter((code) => code.secret !== sha256Of(secret));
      const user = users.get(token);
      if (user === undefined) return undefined;
      const session = newToken();
      sessions.push({ secret: sha256Of(session), token, until: now() + lifetimeMs[user.role] });
      const oldest = sessions.filter((grant) => grant.token === token).slice(0, -sessionsPerUser);
      sessions = sessions.filter((grant) => grant.until > now() && !oldest.includes(grant));
      // A full disk must not lock the operator out; the session then ends with this process.
      await save().catch(() => undefined);
      return { session, user };
    },

    signOut(session: string): Promise<void> {
      sessions = sessions.filter((grant) => grant.secret !== sha256Of(session));
      return save();
    },
  };
}
