/** Clients that open a new TLS connection for every request, with the current content of their files. */
import { readFileSync, realpathSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import type { Spec } from "../../src/cluster-file/spec.ts";

export interface Count {
  done: number;
  readonly failures: string[];
}

/** Certificate files of a client, absolute. */
export interface Files {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** quorate's own files, as `quorate export etcdctl` names them. The link to their folder is resolved. */
export function ownFiles(spec: Spec): Files {
  const live = realpathSync(join(spec.stateDir, "pki", "client", "live"));
  return { ca: join(live, "ca.pem"), cert: join(live, "root.pem"), key: join(live, "root-key.pem") };
}

/** @param files called before each handshake @returns a function that stops the clients and returns the counts */
export function startHandshakes(spec: Spec, files: () => Files, clients = 4): () => Promise<Count> {
  const count: Count = { done: 0, failures: [] };
  let isStopped = false;
  const urls = spec.members.map(({ client }) => client.url);
  const loop = async (start: number): Promise<void> => {
    for (let turn = start; !isStopped; turn += 1) {
      const url = urls[turn % urls.length] ?? "";
      const failure = await attempt(url, files);
      count.done += 1;
      if (failure !== undefined) count.failures.push(`${url}: ${failure}`);
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  };
  const loops = Array.from({ length: clients }, (_, index) => loop(index));
  return async () => {
    isStopped = true;
    await Promise.all(loops);
    return count;
  };
}

const attempt = (url: string, files: () => Files): Promise<string | undefined> =>
  new Promise<string | undefined>((resolve) => resolve(connectTo(url, files()))).catch(String);

/** A refused connection is not a failed handshake: the member restarts, and a client would use another one. */
const isRestarting = (error: NodeJS.ErrnoException): boolean =>
  error.code === "ECONNREFUSED" || error.code === "ECONNRESET";

/** Requests the version of a member. @returns the error, or undefined when the member responded */
export function connectTo(url: string, files: Files): Promise<string | undefined> {
  const material = { ca: readFileSync(files.ca), cert: readFileSync(files.cert), key: readFileSync(files.key) };
  return new Promise((resolve) => {
    const sent = request(new URL("/version", url), { ...material, agent: false, timeout: 10_000 });
    sent.once("response", (response) => {
      response.resume();
      response.once("end", () => resolve(undefined));
    });
    sent.once("timeout", () => sent.destroy(new Error("no answer")));
    sent.once("error", (error) => resolve(isRestarting(error) ? undefined : error.message));
    sent.end();
  });
}
