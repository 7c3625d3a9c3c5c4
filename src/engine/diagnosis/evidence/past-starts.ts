/** The starts in a member's log that have served, or have made new data. Pure. */
import type { PastStart } from "../../observe/settings/edits/trial.ts";
import type { Settings } from "../../observe/settings/values.ts";
import { loggedStartIn } from "./log/digest/logged-start.ts";

/** In the journal, etcd 3.4 leaves out the level and its package before a message. */
const opening = /"starting an etcd server"|: name = /;
/** etcd calls itself ready before it opens its listeners for clients, and one of them may still end it. */
const serving = /serving (?:insecure )?client (?:requests|traffic)/;
const failedListener = /listener failed/;
const newData = /"starting local member"|: starting member /;
/** More than etcd logs between its first variable and its opening. */
const linesBefore = 80;
const linesAfter = 15;
const mostStarts = 12;

/** @param lines oldest first @returns oldest first */
export function pastStartsIn(lines: readonly string[]): PastStart[] {
  const openings = lines.flatMap((line, index) => (opening.test(line) ? [index] : []));
  const spans = openings.map((at, index) => {
    const own = lines.slice(at, openings[index + 1]);
    const has = (pattern: RegExp): boolean => own.some((line) => pattern.test(line));
    const before = lines.slice(Math.max(openings[index - 1] ?? 0, at - linesBefore), at);
    return { own, before, hasServed: has(serving) && !has(failedListener), isOnNewData: has(newData) };
  });
  return spans
    .filter(({ hasServed, isOnNewData }) => hasServed || isOnNewData)
    .slice(-mostStarts)
    .flatMap(({ own, before, ...outcome }) => {
      // 3.4 states each setting in a line of its own.
      const stating = own.slice(0, linesAfter).filter((line, at) => at === 0 || /: [a-zA-Z ]+ = /.test(line));
      const logged = loggedStartIn([...before, ...stating]);
      if (logged === undefined) return [];
      const ofPeers = tlsIn(
        "peer-",
        before.findLast((line) => /peer ?TLS/.test(line)),
      );
      const ofClients = tlsIn(
        "",
        own.find((line) => /[cC]lient ?TLS/.test(line)),
      );
      return [{ ...outcome, logged: { ...logged, stated: { ...logged.stated, ...ofPeers, ...ofClients } } }];
    });
}

/** Only such a line has the paths that a configuration file gave. */
function tlsIn(prefix: string, line = ""): Settings {
  const [, cert = "", key = "", ca = ""] = /cert = ([^,]*), key = ([^,]*),.*?trusted-ca = ([^,]*),/.exec(line) ?? [];
  if (cert.includes("fixtures/")) return { [`${prefix}auto-tls`]: "true" };
  const paths = { [`${prefix}cert-file`]: cert, [`${prefix}key-file`]: key, [`${prefix}trusted-ca-file`]: ca };
  return Object.fromEntries(Object.entries(paths).filter(([, path]) => path !== ""));
}
