/** A watch on the ConfigMaps of the namespace shop, as a controller holds one. */
import { kubectl } from "./by-kubeadm.ts";
import type { LabHost } from "./host.ts";
import { eventually } from "../harness/drivers/static-pods.ts";

const path = "/api/v1/namespaces/shop/configmaps";

export interface Watch {
  /** The resourceVersion from which it began. */
  readonly from: string;
  /** The names in its events so far. */
  seen(): Promise<string[]>;
  isOpen(): boolean;
}

let opened = 0;

/** Resolves when the watch has delivered an event. */
export async function openWatch(node: LabHost): Promise<Watch> {
  const list = JSON.parse((await kubectl(node, `get --raw ${path}`)).stdout) as {
    metadata: { resourceVersion: string };
  };
  const from = list.metadata.resourceVersion;
  const name = `watched-${(opened += 1)}`;
  let isOpen = true;
  const notePid = `echo $! >/run/${name}.pid; wait; rm /run/${name}.pid`;
  const watching = kubectl(node, `get --raw '${path}?watch=1&resourceVersion=${from}' >/root/${name} & ${notePid}`, {
    timeout: 1_800_000,
  });
  void watching.finally(() => (isOpen = false));
  const seen = async (): Promise<string[]> =>
    [...(await node.exec(`cat /root/${name}`)).stdout.matchAll(/"metadata":\{"name":"([^"]+)"/g)].map(
      ([, one = ""]) => one,
    );
  await kubectl(node, `-n shop create configmap ${name}`);
  await eventually(seen).toContain(name);
  return { from, seen, isOpen: () => isOpen };
}

/** What a client gets that continues its watch. A client that is not told to list again would keep lost objects. */
export const resume = async (node: LabHost, { from }: Watch): Promise<string> =>
  (await kubectl(node, `get --raw '${path}?watch=1&timeoutSeconds=3&resourceVersion=${from}'`)).stdout;
