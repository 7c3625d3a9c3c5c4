/** All that is wrong with a start: what would end it, and where it departs from the member's past and the list. Pure. */
import { everyFlag } from "../../../../cluster-file/flags/lines.ts";
import { areSame, movedText } from "../directories.ts";
import { usualUrls } from "../urls.ts";
import type { Goal } from "./good-start.ts";
import { isUnset, writtenFor, type NextStart } from "./next-start.ts";
import { firstStartRefusals, refusals } from "./refusals.ts";
import { placeOf, syntaxMistakes } from "./syntax-mistakes.ts";
import type { Trial } from "./trial.ts";
import type { Mistake } from "./tried.ts";
import { unheardUrls } from "./unheard.ts";
import { sections, type Written } from "./written.ts";

export interface Aim extends Goal {
  readonly trial: Trial;
  /** The settings in the files as they are, so that no edit gains by deleting one. */
  readonly written: readonly Written[];
  readonly forcesNewCluster: boolean;
}

export function mistakesIn(next: NextStart, aim: Aim): Mistake[] {
  const isFirstStart = aim.directories === undefined && aim.served.length === 0 && aim.trial.places.length > 0;
  const refused = [...refusals(next, aim.trial), ...(isFirstStart ? firstStartRefusals(next) : [])];
  const all = [
    ...syntaxMistakes(next),
    ...refused.filter((mistake) => !isRefuted(mistake, next, aim)),
    ...otherData(next, aim),
    ...unheard(next, aim),
    ...ignored(next, aim),
    ...otherIdentity(next, aim),
    ...forcedByEdit(next, aim),
  ];
  return all.map((mistake) => ({ ...mistake, at: mistake.at ?? placeOf(lineOf(mistake, next)) }));
}

export const writtenAs = ({ written }: NextStart, word: string): Written | undefined =>
  written.findLast(({ name }) => name.text === word.replace(/=[^]*/, ""));

function lineOf({ flags, word }: Mistake, next: NextStart): Written["line"] | undefined {
  if (word === undefined) return flags.map((flag) => writtenFor(next, flag)).find((one) => one !== undefined)?.line;
  const hasWord = ({ form, text }: Written["line"]): boolean =>
    form !== "configuration" && text.split(/\s+/).includes(word);
  return writtenAs(next, word)?.line ?? next.lines.flat().findLast(hasWord);
}

/** quorate's knowledge of etcd gives way to a start of the same version that has served with that setting. */
function isRefuted({ kind, flags, word }: Mistake, next: NextStart, { trial, served }: Aim): boolean {
  const [flag] = flags;
  const witnesses = [...served, ...(trial.serving === undefined ? [] : [trial.serving])];
  const alike = witnesses.filter(({ version }) => version === trial.version);
  if (kind === "name") return alike.some(({ settings }) => (/^-+([^=]*)/.exec(word ?? "")?.[1] ?? "") in settings);
  const hasServedAlike = ({ settings }: (typeof alike)[number]): boolean =>
    flags.every((one) => one in next.settings && settings[one] === next.settings[one]);
  if (kind === "value" && alike.some(hasServedAlike)) return true;
  const { serving } = trial;
  if (serving === undefined || !alike.includes(serving) || flag === undefined || kind === "conflict") return false;
  return (
    Object.entries(next.settings).every(([name, value]) => serving.settings[name] === value) && flag in next.settings
  );
}

function otherData({ start }: NextStart, { directories }: Aim): Mistake[] {
  const next = start?.directories;
  if (directories === undefined || next === undefined || areSame(directories, next)) return [];
  const [inData, inWal] = [
    { ...next, wal: directories.wal },
    { ...next, data: directories.data },
  ];
  return [
    ...(next.data === directories.data ? [] : [{ what: movedText(directories, inData), flags: ["data-dir", "name"] }]),
    ...(next.wal === directories.wal ? [] : [{ what: movedText(directories, inWal), flags: ["wal-dir"] }]),
  ].map((mistake) => ({ kind: "data", ...mistake }));
}

/** A proxy may stand before a client URL, so that counts only if the member has once listened there. */
function unheard(next: NextStart, { trial, entry, served }: Aim): Mistake[] {
  const listeners = (["listen-client-urls", "listen-peer-urls"] as const).filter((flag) => isUnset(next, flag));
  const settings = { ...Object.fromEntries(listeners.map((flag) => [flag, usualUrls[flag]])), ...next.settings };
  const showing = served.filter((start) => "listen-client-urls" in start.settings);
  const wasHeard = showing.some((start) => unheardUrls(start.settings, undefined, trial).length === 0);
  return unheardUrls(settings, entry, trial).flatMap(({ listener, url }): Mistake[] => {
    const isOfPeers = listener === "listen-peer-urls";
    if (!isOfPeers && !wasHeard && (showing.length > 0 || !listeners.includes(listener))) return [];
    const what = `${listener} does not cover ${url}, which ${isOfPeers ? "the member list has" : "it advertises"}`;
    return [{ kind: "unheard", what, flags: isOfPeers ? [listener] : [listener, "advertise-client-urls"] }];
  });
}

/** Without these, a member that asks for certificates takes none, or one that should ask takes anybody. */
const protections = /(?:trusted-ca-file|client-cert-auth)$/;

function ignored(next: NextStart, { written, served }: Aim): Mistake[] {
  const wasGiven = (flag: string): boolean => served.some(({ given }) => given.includes(flag));
  // A line that never had an effect stays as it is, since nobody knows what it would do.
  const isMissed = (flag: string): boolean => wasGiven(flag) || (protections.test(flag) && served.length === 0);
  const isRead = ({ form, line }: Written): boolean =>
    next.start?.configurationFile === undefined ? form !== "key" : line.path === next.configuration?.path;
  const lost = written.filter((one) => {
    const { flag = "" } = one;
    const isOwn =
      everyFlag.includes(flag) && !sections.includes(flag) && flag !== "config-file" && one.value.text !== "";
    return isOwn && isRead(one) && isUnset(next, flag) && isMissed(flag) && !isReplaced(one, next);
  });
  const mistakes = lost.map(({ flag, line }): Mistake => ({
    kind: "ignored",
    what: `etcd does not get ${flag} from this line`,
    flags: [],
    at: placeOf(line),
  }));
  const unchecked = ["", "peer-"].filter(
    (side) => next.settings[`${side}client-cert-auth`] === "true" && isUnset(next, `${side}trusted-ca-file`),
  );
  const ofFile =
    next.isWhole && next.start?.configurationFile === undefined && served[0]?.given.includes("config-file");
  const gone = [
    ...unchecked.map((side) => `${side}trusted-ca-file`).filter(wasGiven),
    // With settings of its own, it has given up the file on purpose.
    ...(ofFile && Object.keys(next.settings).length === 0 ? ["config-file"] : []),
  ];
  return [...mistakes, ...gone.map((flag): Mistake => ({ kind: "ignored", what: `${flag} is gone`, flags: [flag] }))];
}

/** An edit has deleted it on purpose, or given it the name that this version has. */
const isReplaced = ({ line, flag }: Written, { written }: NextStart): boolean =>
  !written.some((one) => one.flag === flag && one.line.path === line.path && one.line.number === line.number);

function otherIdentity(next: NextStart, { good, entry, directories }: Aim): Mistake[] {
  const wanted = good?.settings["name"] ?? entry?.name;
  const name = isUnset(next, "name") ? "default" : next.settings["name"];
  if (directories === undefined || !wanted || name === undefined || name === wanted) return [];
  return [{ kind: "minor", what: `its name was ${wanted}`, flags: ["name"] }];
}

/** The flag drops all other members, so no edit may bring it into force. */
function forcedByEdit({ settings }: NextStart, { forcesNewCluster }: Aim): Mistake[] {
  if (forcesNewCluster || settings["force-new-cluster"] !== "true") return [];
  return [{ kind: "data", what: "force-new-cluster would come into force", flags: [] }];
}
