/** Who does the present work, for locks, journals and the records of who got access. */
import { AsyncLocalStorage } from "node:async_hooks";
import { hostname } from "node:os";
import { ownPerson } from "../adapters/pki/person.ts";
import { userName } from "../base/files/user-name.ts";
import { specBehind, type Connection } from "../cluster-file/connection.ts";

export interface Actor {
  readonly operator: string;
  readonly machine: string;
}

const signedIn = new AsyncLocalStorage<string | undefined>();

/** Calls `work` for a user of the page. The name follows its asynchronous calls. */
export const asSignedIn = <T>(user: string | undefined, work: () => Promise<T>): Promise<T> => signedIn.run(user, work);

/** For work that a user's run has only set off, such as a turn of a loop. */
export const asNobody = <T>(work: () => T): T => signedIn.run(undefined, work);

/**
 * The page's user, else the person of this machine's certificate, else the user of this process.
 * @param cluster a spec or a connection; only one with a cluster file has such a certificate
 */
export function actorOf(cluster?: Connection): Actor {
  const spec = cluster && specBehind(cluster);
  return { operator: signedIn.getStore() ?? (spec && ownPerson(spec)?.name) ?? userName(), machine: hostname() };
}
