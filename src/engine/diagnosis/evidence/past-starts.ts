/** The starts in a member's log that have served, or have made new data. Pure. */
import type { PastStart } from "../../observe/settings/edits/trial.js";
import type { Settings } from "../../observe/settings/values.js";
import { loggedStartIn } from "./log/digest/logged-start.js";

const opening = /"starting an etcd server"|embed: name = /;
const ready = /ready to serve client requests/;
const newData = /"starting local member"|etcdserver: starting member /;
/** More than etcd logs between its variables and its opening, and fewer than a whole start has. */
const linesBefore = 80;
const linesAfter = 15;
const mostStarts = 12;

/** @param lines oldest first @returns oldest first */
export function pastStartsIn(lines: readonly string[]): PastStart[] {
  const openings = lines.flatMap((line, index) => (opening.test(line) ? [index] : []));
  const spans = openings.map((at, index) => {
    const own = lines.slice(at, openings[index + 1]);
    const outcome = {
      hasServed: own.some((line) => ready.test(line)),
      isOnNewData: own.some((line) => newData.test(line)),
    };
    const before = lines.slice(Math.max(openings[index - 1] ?? 0, at - linesBefore), at);
    // 3.4 states each setting in a line of its own.
    const stating = own.slice(0, linesAfter).filter((line, place) => place === 0 || /embed: [a-zA-Z ]+ = /.test(line));
    return {
      ...outcome,
      before,
      stating,
      tls: [...before.slice(1), ...own.filter((line) => line.includes("ClientTLS: "))],
    };
  });
  return spans
    .filter(({ hasServed, isOnNewData }) => hasServed || isOnNewData)
    .slice(-mostStarts)
    .flatMap(({ before, stating, tls, ...outcome }) => {
      const logged = loggedStartIn([...before, ...stating]);
      return logged === undefined
        ? []
        : [{ ...outcome, logged: { ...logged, stated: { ...logged.stated, ...tlsIn(tls) } } }];
    });
}

/** Only these lines have the paths that a configuration file gave. */
function tlsIn(lines: readonly string[]): Settings {
  const sides = [
    ["peer-", lines.findLast((line) => /peer ?TLS/.test(line))],
    ["", lines.findLast((line) => /[cC]lient ?TLS/.test(line))],
  ] as const;
  const settings = sides.flatMap(([prefix, line = ""]): [string, string][] => {
    const [, cert = "", key = "", ca = ""] = /cert = ([^,]*), key = ([^,]*),.*?trusted-ca = ([^,]*),/.exec(line) ?? [];
    if (cert.includes("fixtures/")) return [[`${prefix}auto-tls`, "true"]];
    return Object.entries({
      [`${prefix}cert-file`]: cert,
      [`${prefix}key-file`]: key,
      [`${prefix}trusted-ca-file`]: ca,
    });
  });
  return Object.fromEntries(settings.filter(([, value]) => value !== ""));
}
