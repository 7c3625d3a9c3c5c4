/**
 * Whether the unit of a client takes its connection from quorate's file, and the edits that would make it do so. Both are
 * found by trying: the texts are changed in memory, and the next start is worked out again. Pure.
 */
import type { HostText } from "../../../adapters/host/host.ts";
import { environmentFileOf } from "../../../adapters/host/places/systemd/environment-file.ts";
import { adviceWord } from "../../../base/errors/advice.ts";
import { isApiServer, programOf, type ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import type { Command } from "../flags.ts";
import { withChangedText } from "../settings/edits/in-memory.ts";
import {
  apiServerValues,
  etcdFlagsIn,
  flagNamesOf,
  flannelVariable,
  prefixIn,
  tlsParts,
  valuesOfFlag,
  type EtcdFlags,
} from "./etcd-flags.ts";
import { nextStartOf, type UnitTexts } from "./unit-start.ts";
import { hasDirectory, runsContainer } from "./in-container.ts";

export interface ClientTexts {
  readonly client: ListedClient;
  readonly texts: UnitTexts;
  readonly hasTls: boolean;
}

/** No owner has these values, so a start that gets them has taken them from quorate's file. */
const sample = {
  endpoints: "https://sample.invalid:1",
  ca: "/sample/ca",
  cert: "/sample/cert",
  key: "/sample/key",
  prefix: "/sample/prefix",
} as const;

type Part = keyof EtcdFlags;

const partsOf = ({ hasTls }: ClientTexts): readonly Part[] => (hasTls ? ["endpoints", ...tlsParts] : ["endpoints"]);

function sampleText(given: ClientTexts): string {
  const names = flagNamesOf(given.client.kind);
  const parts = partsOf(given);
  if (isApiServer(given.client))
    return `KUBE_ETCD_ARGS="${parts.map((part) => `--${names[part]}=${sample[part]}`).join(" ")}"\n`;
  const ofConnection = parts.map((part) => `${flannelVariable(names[part])}=${sample[part]}\n`);
  return `${ofConnection.join("")}FLANNELD_ETCD_PREFIX=${sample.prefix}\nFLANNEL_ETCD_PREFIX=${sample.prefix}\n`;
}

function withText(texts: UnitTexts, path: string, change: (text: string) => string): UnitTexts {
  const changed = (some: readonly HostText[]): HostText[] => withChangedText(some, path, change);
  const { files, environmentFiles, scripts } = texts;
  return { files: changed(files), environmentFiles: changed(environmentFiles), scripts: changed(scripts) };
}

const withSample = (given: ClientTexts): UnitTexts =>
  withText(given.texts, given.client.paths.settings, () => sampleText(given));

/** The texts after quorate's file has become the last environment file. */
function withSampleLast(given: ClientTexts): UnitTexts {
  const texts = withSample(given);
  const last = { path: given.client.paths.settings, text: sampleText(given) };
  return { ...texts, environmentFiles: [...texts.environmentFiles, last] };
}

export function followsFile(given: ClientTexts): boolean {
  const { arguments: words, environment } = nextStartOf(given.client, withSample(given));
  const flags = etcdFlagsIn(given.client.kind, words, environment);
  if (mountEdits(given).length > 0) return false;
  return partsOf(given).every((part) => String(flags?.[part]) === sample[part]);
}

/** Whether flanneld takes its prefix from quorate's file, once it takes its connection from there. */
export const prefixFollowsFile = (given: ClientTexts): boolean =>
  prefixIn(nextStartOf(given.client, followsFile(given) ? withSample(given) : withSampleLast(given))) === sample.prefix;

const inFile = (path: string, edit: string): string => `in ${adviceWord(path)}, ${edit}`;

const dashed = (flags: readonly string[]): string => flags.map((flag) => `--${flag}`).join(", ");

/** The edits after which the unit follows quorate's file, one sentence each. */
export function editsToFollow(given: ClientTexts): string[] {
  const { edits: ofVariables, texts } = withoutOwnVariables({ ...given, texts: withSampleLast(given) });
  const start = nextStartOf(given.client, texts);
  return [
    ...environmentFileEdits(given),
    ...displacedFlagEdits(given, start),
    ...ofVariables,
    ...(isApiServer(given.client) ? argumentEdits(given, start) : passingEdits(given, start)),
    ...mountEdits(given),
    ...flagDeletions({ ...given, texts }, start),
  ];
}

/** The variables in quorate's file that carry the connection. */
const connectionVariables = (given: ClientTexts): string[] =>
  Object.keys(environmentFileOf(sampleText(given))).filter((name) => !name.endsWith("_PREFIX"));

/** A script, or a file that it reads, may set these variables again. @returns the edits, and the texts after them */
function withoutOwnVariables(given: ClientTexts): { readonly edits: string[]; readonly texts: UnitTexts } {
  const edits: string[] = [];
  let { texts } = given;
  for (const file of ownersTexts(given)) {
    const names = connectionVariables(given).filter((name) => givesVariable(given, file, name));
    if (names.length > 0) edits.push(inFile(file, `delete these variables: ${names.join(", ")}`));
    for (const name of names) texts = withoutVariable(texts, file, name);
  }
  return { edits, texts };
}

/** The variables of a unit reach only the engine's own program. */
function passingEdits(given: ClientTexts, start: Command): string[] {
  const missing = connectionVariables(given).filter((name) => !(name in start.environment));
  if (!runsContainer(start) || missing.length === 0) return [];
  const options = missing.map((name) => `-e ${name}`).join(" ");
  return [inFile(fileWithCommand(given), `add these options before the container's image: ${options}`)];
}

function mountEdits(given: ClientTexts): string[] {
  const { directory } = given.client.paths;
  if (!given.hasTls || hasDirectory(nextStartOf(given.client, given.texts), directory)) return [];
  return [inFile(fileWithCommand(given), `mount ${directory} into the container, at the same path`)];
}

function environmentFileEdits(given: ClientTexts): string[] {
  const { client, texts } = given;
  const position = texts.environmentFiles.findLastIndex(({ path }) => path === client.paths.settings);
  const ours = connectionVariables(given);
  const overrides = ({ text }: HostText): boolean =>
    ours.some((name) => name in environmentFileOf(text, texts.systemd));
  if (position >= 0 && !texts.environmentFiles.slice(position + 1).some(overrides)) return [];
  const file = lastWith(texts.files, /^\s*(?:EnvironmentFile|ExecStart)\s*=/m);
  return [inFile(file, `add this line at the end of [Service]: EnvironmentFile=${client.paths.settings}`)];
}

const lastWith = (texts: readonly HostText[], pattern: RegExp): string =>
  (texts.findLast(({ text }) => pattern.test(text)) ?? texts[0])?.path ?? "";

/** An owner's own `KUBE_ETCD_ARGS` may have more than the connection, and quorate's file would replace all of it. */
function displacedFlagEdits({ client, texts }: ClientTexts, after: Command): string[] {
  const flagsOf = ({ arguments: words }: Command): string[] =>
    words.flatMap((word) => /^--([\w-]+)/.exec(word)?.[1] ?? []);
  const kept = [...flagsOf(after), ...Object.values(flagNamesOf(client.kind))];
  const lost = flagsOf(nextStartOf(client, texts)).filter((flag) => !kept.includes(flag));
  if (lost.length === 0) return [];
  const file = lastWith([...texts.files, ...texts.environmentFiles, ...texts.scripts], /KUBE_ETCD_ARGS=/);
  return [inFile(file, `move these flags out of KUBE_ETCD_ARGS, into the command itself: ${dashed(lost)}`)];
}

function argumentEdits(given: ClientTexts, { arguments: words }: Command): string[] {
  const word = words.find((one) => one.includes(sample.endpoints));
  if (word?.includes(" ") === false) return [];
  const program = programOf(given.client);
  return word === undefined
    ? [inFile(fileWithCommand(given), `add $KUBE_ETCD_ARGS to the command that starts ${program}`)]
    : [inFile(fileWithCommand(given), "write $KUBE_ETCD_ARGS as a word of its own, without braces or quotes")];
}

/** A script has the command if the start ends elsewhere without it. The last one is the innermost. */
function fileWithCommand({ client, texts }: ClientTexts): string {
  const programWith = (some: UnitTexts): string | undefined => nextStartOf(client, some).arguments[0];
  const withCommand = texts.scripts.findLast(
    ({ path, text }) =>
      text.includes(programOf(client)) && programWith(withText(texts, path, () => "")) !== programWith(texts),
  );
  return withCommand?.path ?? lastWith(texts.files, /^\s*ExecStart\s*=\s*\S/m);
}

/** The owner's flags add to quorate's, or win over them. */
function flagDeletions(given: ClientTexts, { arguments: words }: Command): string[] {
  const names = flagNamesOf(given.client.kind);
  const parts = partsOf(given);
  const flags = parts.flatMap((part) => {
    const isOwn = valuesOfFlag(words, names[part]).some((value) => !value.startsWith(sample[part]));
    return isOwn ? [names[part]] : [];
  });
  return ownersTexts(given).flatMap((file) => {
    const own = flags.filter((flag) => givesFlag(given, file, flag));
    return own.length > 0 ? [inFile(file, `delete these flags with their values: ${dashed(own)}`)] : [];
  });
}

/** A start through a balancer keeps its endpoints, and needs only the paths of quorate's certificates. */
export function editsForCertificates(given: ClientTexts, flags: EtcdFlags): string[] {
  if (!given.hasTls) return [];
  const { client } = given;
  const wanted = apiServerValues({ ...client.paths, endpoints: [] });
  const present = apiServerValues({ ...flags, endpoints: [] });
  const ofPaths = [...wanted].flatMap(([flag, path]) => {
    if (present.get(flag) === path) return [];
    const variable = flannelVariable(flag);
    const withFlag = ownersTexts(given).filter((file) => givesFlag(given, file, flag));
    if (withFlag.length > 0) return withFlag.map((file) => inFile(file, `set --${flag}=${path}`));
    const withVariable = ownersTexts(given).find((file) => givesVariable(given, file, variable));
    if (withVariable !== undefined) return [inFile(withVariable, `set ${variable}=${path}`)];
    return [inFile(fileWithCommand(given), `add --${flag}=${path} to the command that starts ${programOf(client)}`)];
  });
  return [...ofPaths, ...mountEdits(given)];
}

function ownersTexts({ client, texts }: ClientTexts): string[] {
  const paths = [...texts.files, ...texts.environmentFiles, ...texts.scripts].map(({ path }) => path);
  return [...new Set(paths)].filter((path) => path !== client.paths.settings);
}

/** A file may have a flag that no start gets: in a comment, in an unused variable, or in a command that is replaced. */
function givesFlag({ client, texts }: ClientTexts, file: string, flag: string): boolean {
  const renamed = withText(texts, file, (text) => text.replace(new RegExp(`-${flag}(?![\\w-])`, "g"), "-renamed"));
  return valuesOfFlag(nextStartOf(client, renamed).arguments, "renamed").length > 0;
}

const withoutVariable = (texts: UnitTexts, file: string, name: string): UnitTexts =>
  withText(texts, file, (text) => text.replaceAll(`${name}=`, "RENAMED="));

function givesVariable({ client, texts }: ClientTexts, file: string, name: string): boolean {
  const without = nextStartOf(client, withoutVariable(texts, file, name));
  return without.environment[name] !== nextStartOf(client, texts).environment[name];
}
