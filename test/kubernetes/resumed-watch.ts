/** A watch of the API server that is cut again and again, and resumed at the last version seen, as informers do. */
import { readFileSync } from "node:fs";
import { get } from "node:https";
import { createInterface } from "node:readline";
import type { ControlPlane } from "./control-plane.ts";

const eventsPerConnection = 7;

/** @returns the names of the objects that were added after `version`, once `wanted` are seen or no more come */
export async function namesAddedSince(
  { server }: ControlPlane,
  path: string,
  version: string,
  wanted: number,
): Promise<Set<string>> {
  const options = { ca: readFileSync(server.caFile), headers: { authorization: `Bearer ${server.token}` } };
  const names = new Set<string>();
  let last = version;
  let events = eventsPerConnection;
  while (events === eventsPerConnection && names.size < wanted) {
    const url = `${server.url}${path}?watch=1&timeoutSeconds=10&resourceVersion=${last}`;
    const answer = await new Promise<NodeJS.ReadableStream & { destroy(): void }>((resolve, reject) => {
      get(url, options, resolve).on("error", reject);
    });
    events = 0;
    for await (const line of createInterface({ input: answer })) {
      const { type, object } = JSON.parse(line);
      if (type === "ERROR") throw new Error(line);
      if (type === "ADDED") names.add(object.metadata.name);
      last = object.metadata.resourceVersion;
      events += 1;
      if (events === eventsPerConnection || names.size === wanted) break;
    }
    answer.destroy();
  }
  return names;
}
