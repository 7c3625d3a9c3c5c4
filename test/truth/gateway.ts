/** Requests as a client sends them, through etcd's HTTP gateway: etcdctl cannot nest a transaction. */
import { certificateFlags, user } from "./login.ts";
import type { Subject } from "./subject.ts";

export interface Answer {
  /** Absent when etcd has refused the request, or has not answered in time. */
  readonly header?: { readonly revision?: string };
  readonly token?: string;
}

/** @returns one answer for each body. They are sent in turn, on one connection. */
async function send(site: Subject, url: string, bodies: readonly object[], token?: string): Promise<Answer[]> {
  const header = token === undefined ? [] : ["--header", `Authorization: ${token}`];
  const words = ["--url", url, "--max-time", "3", "--write-out", "\n", ...header, ...certificateFlags(site, "client")];
  const requests = bodies.map((body) => configOf([...words, "--data", JSON.stringify(body)]));
  const { stdout } = await site.run("curl", ["--silent", "--config", "-"], requests.join("next\n"));
  const lines = stdout.split("\n").filter((line) => line.startsWith("{") && line.endsWith("}"));
  return bodies.map((_, index) => JSON.parse(lines[index] ?? "{}") as Answer);
}

/** Flags and their values in turn, as a file of curl. A value there may be longer than an argument. */
const configOf = (words: readonly string[]): string =>
  words.map((word, index) => (index % 2 === 0 ? `${word} ` : `${JSON.stringify(word)}\n`)).join("");

/** Logs in first, where that is needed. @param path below /v3/kv */
export async function post(site: Subject, url: string, path: string, ...bodies: readonly object[]): Promise<Answer[]> {
  if (site.layout.isSecured !== true) return send(site, `${url}/v3/kv/${path}`, bodies);
  const [login] = await send(site, `${url}/v3/auth/authenticate`, [user]);
  if (login?.token === undefined) return bodies.map(() => ({}));
  return send(site, `${url}/v3/kv/${path}`, bodies, login.token);
}

/** @returns whether every write was acknowledged */
export async function put(site: Subject, url: string, keys: readonly string[], value: string): Promise<boolean> {
  const answers = await post(site, url, "put", ...keys.map((key) => ({ key: btoa(key), value: btoa(value) })));
  return answers.every(({ header }) => header !== undefined);
}
