/** The v2 API, which ends with 3.5: its clients, its keys and users, and its requests in the WAL. */
import { hasStoredContent, type V2Content } from "../../adapters/etcd/wal/v2-content.ts";
import { byHand, namesText, quorate } from "../../base/errors/advice.ts";
import type { Command, Remedy } from "../../base/errors/remedy.ts";
import { settingsFor } from "../../cluster-file/flags/translate.ts";
import { joinedWord, known, line, say } from "../../platforms/words.ts";
import { changeSettings, withFreshLog, type Change } from "./change-settings.ts";
import type { Draft, SeenMember, SeenUpgrade } from "./check.ts";
import { leaving, namesOf } from "./target.ts";

const mostNames = 5;

const someOf = (names: readonly string[]): string =>
  namesText(names.length > mostNames ? [...names.slice(0, mostNames), `${names.length - mostNames} more`] : names);

const servesV2 = ({ settings, live }: SeenMember): boolean =>
  live?.servesV2 === true || settings?.flags["enable-v2"]?.value === "true";

const withoutApi = (member: SeenMember): Change => (servesV2(member) ? { "enable-v2": undefined } : {});

function skipsCheck({ settings }: SeenMember, to: string): boolean {
  const stage = settings?.flags["v2-deprecation"]?.value ?? "";
  return stage === "write-only-skip-check" && settingsFor(to, { "v2-deprecation": stage }).problems.length === 0;
}

export function v2Findings(seen: SeenUpgrade): Draft[] {
  const members = leaving(seen, "3.5");
  // Each remedy includes those of the findings after it.
  const inData = contentFinding(seen, members) ?? apiFinding(members) ?? requestFinding(members);
  return [clientFinding(members), inData, droppedFinding(seen, members)].filter((finding) => finding !== undefined);
}

function clientFinding(members: readonly SeenMember[]): Draft | undefined {
  const used = members.filter(({ live }) => live !== undefined && live.v2Writes + live.v2Watchers > 0);
  if (used.length === 0) return undefined;
  const writes = used.reduce((sum, { live }) => sum + (live?.v2Writes ?? 0), 0);
  const watchers = used.reduce((sum, { live }) => sum + (live?.v2Watchers ?? 0), 0);
  return {
    kind: "obstacle",
    id: "v2-clients",
    members: namesOf(used),
    what: `clients use the v2 API, which 3.6 does not serve (writes since the start: ${writes}; watches: ${watchers})`,
    remedies: [byHand`move them to the v3 API, as with Patroni's section etcd3 in place of etcd, or a newer flannel`],
  };
}

function contentOf(members: readonly SeenMember[]): V2Content {
  const all = members.flatMap(({ log }) => log?.v2 ?? []);
  const union = (part: Exclude<keyof V2Content, "isAuthEnabled">): string[] =>
    [...new Set(all.flatMap((content) => content[part]))].sort();
  return {
    keys: union("keys"),
    hiddenKeys: union("hiddenKeys"),
    users: union("users"),
    roles: union("roles"),
    isAuthEnabled: all.some(({ isAuthEnabled }) => isAuthEnabled),
  };
}

function contentText({ keys, users, roles }: V2Content): string {
  const parts = Object.entries({ key: keys, user: users, role: roles }).filter(([, names]) => names.length > 0);
  return parts.map(([noun, names]) => `the ${noun}${names.length === 1 ? "" : "s"} ${someOf(names)}`).join("; ");
}

function contentFinding(seen: SeenUpgrade, members: readonly SeenMember[]): Draft | undefined {
  const having = members.filter((one) => one.log && hasStoredContent(one.log.v2) && !skipsCheck(one, seen.to));
  if (having.length === 0) return undefined;
  const content = contentOf(having);
  const [first] = members;
  const isOff = first !== undefined && !servesV2(first);
  return {
    kind: "obstacle",
    id: "v2-content",
    members: namesOf(having),
    what: `etcd 3.6 does not start on data of the v2 API: ${contentText(content)}`,
    remedies: [
      ...(isOff ? changeSettings(members, withApi) : []),
      ...saveAndDelete(content, seen.v2Access),
      ...withFreshLog(members, (member) => (isOff ? { "enable-v2": undefined } : withoutApi(member))),
    ],
  };
}

/** 3.5 refuses the API together with any later stage of its end. */
function withApi({ settings }: SeenMember): Change {
  const hasStage = settings?.flags["v2-deprecation"] !== undefined;
  return hasStage ? { "enable-v2": "true", "v2-deprecation": undefined } : { "enable-v2": "true" };
}

function saveAndDelete(content: V2Content, { url, flags }: SeenUpgrade["v2Access"]): Remedy[] {
  const { keys, users, roles, isAuthEnabled } = content;
  const at = (path: string): ReturnType<typeof joinedWord> => joinedWord(known(url, "URL"), `/v2/${path}`);
  const save = (file: string, path: string): Command => line("curl", "-fsS", ...flags, "-o", file, at(path));
  const remove = (paths: readonly string[], ...login: readonly string[]): Command =>
    line("curl", "-fsS", ...flags, ...login, "-X", "DELETE", ...paths.map(at));
  const tops = [...new Set(keys.map((key) => key.split("/")[1] ?? ""))];
  const ofKeys = tops.map((top) => `keys/${encodeURIComponent(top)}?recursive=true`);
  const ofAuth = [
    ...users.map((user) => `auth/users/${encodeURIComponent(user)}`),
    ...roles.map((role) => `auth/roles/${encodeURIComponent(role)}`),
  ];
  const remedies: Remedy[] = [];
  if (isAuthEnabled)
    remedies.push(say`turn the v2 API's own authentication off with ${remove(["auth/enable"], "-u", "root")}`);
  if (ofKeys.length > 0) remedies.push(say`save the keys with ${save("v2-keys.json", "keys/?recursive=true")}`);
  if (users.length > 0) remedies.push(say`save the users with ${save("v2-users.json", "auth/users")}`);
  if (roles.length > 0) remedies.push(say`save the roles with ${save("v2-roles.json", "auth/roles")}`);
  const paths = [...ofKeys, ...ofAuth];
  remedies.push(say`delete them with ${remove(paths.slice(0, mostDeletions))}`);
  if (paths.length > mostDeletions)
    remedies.push(byHand`run ${quorate("upgrade", "--check")} again, and delete the further v2 entries that it lists`);
  return remedies;
}

const mostDeletions = 20;

function apiFinding(members: readonly SeenMember[]): Draft | undefined {
  const serving = members.filter(servesV2);
  if (serving.length === 0) return undefined;
  return {
    kind: "obstacle",
    id: "v2-api",
    members: namesOf(serving),
    what: "the v2 API is on; a write to it, and even a request for /health, crashes the members that run 3.6 already",
    remedies: withFreshLog(members, withoutApi),
  };
}

function requestFinding(members: readonly SeenMember[]): Draft | undefined {
  const having = members.filter(({ log }) => log !== undefined && log.v2Requests > 0);
  if (having.length === 0) return undefined;
  return {
    kind: "obstacle",
    id: "v2-requests",
    members: namesOf(having),
    what: "the WAL has requests of the v2 API since its last snapshot, and etcd 3.6 crashes when it replays one",
    remedies: withFreshLog(having),
  };
}

function droppedFinding({ to }: SeenUpgrade, members: readonly SeenMember[]): Draft | undefined {
  const skipped = contentOf(members.filter((member) => skipsCheck(member, to)));
  const content = { ...skipped, keys: [...skipped.keys, ...contentOf(members).hiddenKeys] };
  if (!hasStoredContent(content)) return undefined;
  return {
    kind: "warning",
    id: "v2-dropped",
    members: [],
    what: `etcd 3.6 starts, and drops data of the v2 API: ${contentText(content)}`,
    remedies: [byHand`if it is still needed, read it from 3.5 with --enable-v2 first`],
  };
}
