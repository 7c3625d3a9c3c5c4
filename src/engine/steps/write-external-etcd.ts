import { QuorateError } from "../../base/errors/errors.ts";
import { clientNamed } from "../../cluster-file/clients/listed-client.ts";
import { tlsParts, type EtcdFlags } from "../observe/clients/etcd-flags.ts";
import {
  externalEtcdIn,
  externalKeys,
  kubeadmConfigMap,
  readClusterConfiguration,
  withExternalEtcd,
} from "../observe/clients/external-etcd.ts";
import { listedClientsOf, longestStartMs } from "../observe/clients/observe-client.ts";
import { equal } from "../observe/facts.ts";
import { putText } from "./put-text.ts";
import type { ClientStepBase, StepContext, StepKind } from "./step.ts";

/** Write `etcd.external` in kubeadm's ConfigMap, so that an upgrade or a new node does not bring old settings back. */
export interface WriteExternalEtcd extends ClientStepBase<"write-external-etcd"> {
  /** The URL of the node's own API server. */
  readonly server: string;
  /** Any of these nodes does the step if the first one is lost, or is not ready. */
  readonly standIns?: readonly KubeadmNode[];
  /** undefined when it cannot be read before the run. */
  readonly from: EtcdFlags | undefined;
  readonly to: EtcdFlags;
}

type KubeadmNode = Pick<WriteExternalEtcd, "member" | "server">;

export const nodesOf = ({ member, server, standIns = [] }: WriteExternalEtcd): KubeadmNode[] => [
  { member, server },
  ...standIns,
];

export const writeExternalEtcd: StepKind<WriteExternalEtcd> = {
  kind: "write-external-etcd",
  risk: "none",
  sign: () => "~",
  actsOn: "client",
  timeoutMs: 30_000,
  guardedBy: ["api-servers"],
  guardTimeoutMs: longestStartMs,
  title: () => `write etcd.external in the ConfigMap ${kubeadmConfigMap.name}`,
  edits: ({ from, to }) => [{ path: kubeadmConfigMap.name, before: from && textOf(from), after: textOf(to) }],
  guard(step, { clients }) {
    if (nodesOf(step).some(({ member }) => clients?.[member]?.isReady === true)) return undefined;
    return { code: "E_CLIENT_FAILED", message: "no API server of kubeadm is ready" };
  },
  effect: ({ to }, now) => ({ ...now, externalEtcd: to }),
  async run(step, context) {
    const isReady = ({ member }: KubeadmNode): boolean => context.isReadyClient?.(member) !== false;
    const nodes = nodesOf(step).filter(isReady);
    for (const node of nodes) {
      try {
        return await writeThrough(node, step.to, context);
      } catch (error) {
        if (!(error instanceof QuorateError) || node === nodes.at(-1)) throw error;
      }
    }
  },
};

async function writeThrough(
  { member, server }: KubeadmNode,
  to: EtcdFlags,
  { spec, world }: StepContext,
): Promise<void> {
  const client = clientNamed(spec, member);
  const host = listedClientsOf(world).hostOf(client);
  const text = await readClusterConfiguration(host, server);
  const present = externalEtcdIn(text);
  if (present === undefined)
    throw new QuorateError("E_CLIENT_UNFIT", `the ConfigMap ${kubeadmConfigMap.name} names no external etcd`, {
      next: `put \`etcd.external\` from ${client.paths.settings} in the place of \`etcd.local\` there`,
    });
  if (equal(present, to)) return;
  const kept = `${client.paths.previous}/${kubeadmConfigMap.entry}.yaml`;
  await host.act([
    { do: "keep-client-files", client, paths: [] },
    putText({ path: kept, text, mode: "0600", owner: "0", group: "0" }),
    { do: "replace-config-map", server, ...kubeadmConfigMap, from: text, to: withExternalEtcd(text, to) },
  ]);
}

function textOf(flags: EtcdFlags): string {
  const files = tlsParts.flatMap((part) => (flags[part] === undefined ? [] : `${externalKeys[part]}: ${flags[part]}`));
  return [...files, "endpoints:", ...flags.endpoints.map((url) => `  - ${url}`), ""].join("\n");
}
