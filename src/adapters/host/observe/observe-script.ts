/**
 * One script that answers a whole HostQuestion and changes nothing. It starts few processes, since each takes about a
 * millisecond: its parts run one after the other in one shell. Its output has sections that begin with a line
 * `@NONCE KEY INDEX`. File contents are printed unchanged: nobody who writes a file can know the nonce.
 */
import { posix } from "node:path";
import { markerPath, type HostPart, type HostQuestion } from "../host.ts";
import { lockSight } from "../lock-script.ts";
import { quote, quoteAccount, quotePath, quoteProtectedFolders } from "../quote.ts";
import { textOfCall } from "../script-call.ts";
import { shellScript, type Argument } from "../shell-script.ts";
import { supervisorOf } from "../places/supervisors.ts";
import { dataUsersScript, otherClustersScript } from "./observe-claims.ts";
import { leftoversScript } from "./observe-leftovers.ts";
import { binaryVersionScript, certificatesScript, processesScript } from "./observe-other-etcds.ts";
import { walFolder } from "./observe-process.ts";

/** Maximum size of a text in bytes; the rest is cut off. */
export const textLimit = 262_144;

/** Paths whose disk is observed, in the order of the section "disks". */
export const diskPaths = ({ data, wal = data, state, stats, releases, disks = [] }: HostQuestion): string[] => [
  ...new Set([data, wal, state, ...stats, ...releases, ...disks]),
];

/** Paths whose kind, mode and owner are observed, in the order of their indexes in the output. */
export const statPaths = ({ stats, service }: HostQuestion): string[] => [...new Set([...stats, service.unitPath])];

const part = (name: string, args: readonly Argument[]): string => shellScript(`host/observe/scripts/${name}.sh`, args);

/** @param nonce a new random value for every observation */
export function observeScript(question: HostQuestion, nonce: string): string {
  const { user, group = user, data, wal, folders = [], binaries, ports } = question;
  const places = binaries === undefined ? folders : [...folders, binaries];
  const { only, contents } = question;
  const ofWhole = (...scripts: string[]): string[] => (only === undefined ? scripts : []);
  const of = (wanted: HostPart, ...scripts: string[]): string[] => (only?.includes(wanted) === false ? [] : scripts);
  return [
    part("begin", [quote(nonce)]),
    ...ofWhole(part("system", [quoteAccount(user), quoteAccount(group)])),
    part("texts", [textLimit, ...textArguments(question)]),
    ...ofWhole(part("digests", question.digests.map(quotePath)), part("releases", question.releases.map(quotePath))),
    ...of("process", part("stats", statPaths(question).map(quotePath))),
    ...of("process", part("linked-folders", [quoteProtectedFolders(), ...places.map(quotePath)])),
    ...ofWhole(part("disks", [quoteAccount(user), ...diskPaths(question).map(quotePath)])),
    ...of("process", ...supervisorOf(question).observationScripts(question).map(textOfCall)),
    ...of("process", textOfCall(dataUsersScript(question)), part("hung-disk", [])),
    ...of("data", part("data", [quotePath(data), quotePath(walFolder(question)), Number(wal !== undefined)])),
    ...(question.program === undefined ? [] : [part("data-ids", [quotePath(data)])]),
    ...(question.noteDirectories === undefined
      ? []
      : of("data", part("notes", question.noteDirectories.map(quotePath)))),
    ...(contents === undefined
      ? []
      : [part("contents", [Number(contents.withDigests === true), ...contents.paths.map(quotePath)])]),
    ...ofWhole(...leftoversScript(question)),
    ...(ports.length === 0 ? [] : of("process", part("listeners", ports.map(hexadecimalPort)))),
    ...ofWhole(...certificatesScript(question), ...processesScript(question), ...binaryVersionScript(question)),
    ...ofWhole(textOfCall(otherClustersScript(question))),
    ...ofWhole(...lockSight(question.state)),
    part("end", []),
  ].join("\n");
}

/** Pairs of a section and the file to print in it. */
function textArguments({ state, texts, releases }: HostQuestion): string[] {
  const pair = (section: string, path: string): string[] => [quote(section), quotePath(path)];
  return [
    ...pair("mark 0", markerPath(state)),
    ...texts.flatMap((path, index) => pair(`text ${index}`, path)),
    ...releases.flatMap((path, index) => pair(`manifest ${index}`, posix.join(path, "manifest"))),
  ];
}

/** As /proc/net/tcp spells it. */
const hexadecimalPort = (port: number): string => quote(port.toString(16).toUpperCase().padStart(4, "0"));
