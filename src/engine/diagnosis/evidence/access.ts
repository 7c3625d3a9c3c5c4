/** What advised commands must repeat to reach a cluster. Pure. */
import { adviceWord, wordsOfFlags } from "../../../base/errors/advice.ts";
import { connectionFlags, hasClusterFile, type Connection } from "../../../cluster-file/connection.ts";
import type { Login } from "../../../cluster-file/login.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import type { StoreOptions } from "../../../data/backup/store.ts";
import { issuerOf, kubectlWordsOfFile } from "../../../platforms/of-cluster.ts";
import type { Access } from "./cluster-evidence.ts";
import { storeWords } from "../../../data/backup/store-words.ts";
import type { Invocation } from "../../../base/errors/advised-command.ts";

export const accessToFiles: Access = { kind: "files", flags: "" };

/** `rebuild`, `recover` and `restore` work. They compare the members' data, and ask, by themselves. */
export const hasRepairs = ({ kind, canRepair }: Access): boolean => kind === "cluster-file" || canRepair === true;

/** @param files the paths of quorate's own certificates, which a cluster file does not name */
export function accessTo(connection: Connection, files?: Pick<Login, "ca" | "cert" | "key">): Access {
  const login: Login = { ...connection.login, ...files };
  const urls = connection.members.map(({ client }) => client.url).filter((url) => url !== "");
  const values = {
    endpoints: urls.join(","),
    cacert: login.ca,
    cert: login.cert,
    key: login.key,
    user: login.user?.name,
  };
  const flags = Object.entries(values).flatMap(([flag, value]) => (value ? [` --${flag} ${adviceWord(value)}`] : []));
  if (login.insecureSkipTlsVerify === true) flags.push(" --insecure-skip-tls-verify");
  const kubectlWords = kubectlWordsOfFile(connection);
  return {
    kind: hasClusterFile(connection) ? "cluster-file" : "connection",
    ...(connection.canRepair === true && { canRepair: true }),
    flags: connectionFlags(connection),
    ...(connection.keyWords !== undefined && { vaultFlags: connectionFlags({ words: connection.keyWords }) }),
    ...(kubectlWords !== undefined && { kubectlFlags: connectionFlags({ words: kubectlWords }) }),
    ...(connection.sudo !== undefined && { sudo: connection.sudo }),
    // The URLs and certificates of members that were found may lead nowhere from this machine.
    ...(wasFound(connection) ? { owner: connection.workload?.owner } : { etcdctlFlags: flags.join("") }),
    platform: connection.platform,
    issuer: issuerOf(connection),
  };
}

export const invocationIn = ({ flags, vaultFlags = "", sudo }: Access): Invocation => ({
  words: wordsOfFlags(flags),
  keyWords: wordsOfFlags(vaultFlags),
  sudo,
});

/** A program gives its backup locations and keys as options. An advised backup needs them as flags. */
export function withVaults(access: Access, options: StoreOptions = {}): Access {
  const words = storeWords(options);
  return words.length === 0 ? access : { vaultFlags: connectionFlags({ words }), ...access };
}

/** The words take the place of the locations of this run. A key that the operator has named stays. */
export function withBackupWords(access: Access, words: readonly string[]): Access {
  const typed = pairsIn(wordsOfFlags(access.vaultFlags ?? "")).filter(([flag]) => flag !== "--vault");
  const added = pairsIn(words).filter(([flag]) => !typed.some(([other]) => other === flag));
  return { ...access, vaultFlags: connectionFlags({ words: [...added, ...typed].flat() }) };
}

/** Each flag for backups has one value. */
const pairsIn = (words: readonly string[]): (readonly string[])[] =>
  words.flatMap((_, index) => (index % 2 === 0 ? [words.slice(index, index + 2)] : []));

/** `--user` alone names etcdctl's default endpoint, so a member that a search has found must be named beside it. */
export const userFlags = (here: string | undefined): string =>
  here === undefined ? "--user NAME" : `--here ${adviceWord(here)} --user NAME`;
