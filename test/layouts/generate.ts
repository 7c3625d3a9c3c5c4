/** The cases: one for each seed, and a few with names. */
import { Dice } from "../heal/dice.ts";
import {
  apiServerForms,
  flannelForms,
  flannelsOwnPrefix,
  localEndpoints,
  operations,
  remoteEndpoints,
  type ClientLayout,
  type Form,
  type Layout,
  type LayoutCase,
  type Operation,
} from "./layout.ts";

function drawClient(dice: Dice, forms: readonly Form[], isStacked: boolean): ClientLayout {
  const form = dice.pick(forms);
  const endpoints = dice.pick([...remoteEndpoints, "addresses", ...(isStacked ? localEndpoints : [])] as const);
  return {
    form,
    endpoints: form === "delivered" ? "addresses" : endpoints,
    separator: dice.pick(["=", "=", "=", " "] as const),
    onEtcd: dice.pick(["none", "After", "Wants", ...(isStacked ? (["Requires", "BindsTo"] as const) : [])] as const),
    restart: dice.pick(["no", "quick", "quick", "slow", "slow"] as const),
    type: dice.pick(["simple", "notify"] as const),
    user: dice.pick(["root", "root", "nobody"] as const),
  };
}

export function drawnCase(seed: number): LayoutCase {
  const dice = new Dice(seed, 0);
  const hosts = dice.pick(["stacked", "stacked", "apart"] as const);
  const docker = dice.pick(["independent", "required-by", "required-by", "drop-in"] as const);
  const layout: Layout = {
    hosts,
    apiServers: dice.pick([1, 1, 2] as const),
    apiServer: drawClient(dice, apiServerForms, hosts === "stacked"),
    controller: dice.pick(["Wants", "Requires"] as const),
    flannel: drawClient(dice, flannelForms, hosts === "stacked"),
    prefix: dice.pick([flannelsOwnPrefix, flannelsOwnPrefix, "/kubernetes/network", "/atomic.io/network"]),
    docker,
    hasContainer: dice.pick([true, false, false]) && docker !== "independent",
    edits: dice.pick(["early", "late"] as const),
    listedBy: dice.pick(["name", "address"] as const),
  };
  return { id: String(seed), layout, operations: [operations[(seed - 1) % operations.length]!] };
}

const plainClient: ClientLayout = {
  form: "delivered",
  endpoints: "addresses",
  separator: "=",
  onEtcd: "none",
  restart: "slow",
  type: "notify",
  user: "root",
};

export const plainLayout: Layout = {
  hosts: "stacked",
  listedBy: "name",
  apiServers: 1,
  apiServer: plainClient,
  controller: "Wants",
  flannel: plainClient,
  prefix: "/kubernetes/network",
  docker: "independent",
  hasContainer: false,
  edits: "early",
};

const client = (traits: Partial<ClientLayout>): ClientLayout => ({ ...plainClient, ...traits });

const fixed = (id: string, operation: Operation, traits: Partial<Layout>): LayoutCase => ({
  id,
  layout: { ...plainLayout, ...traits },
  operations: [operation],
});

/** In each of B1 to B5, one trait does harm in the release f9c5b456. */
export const fixedCases: readonly LayoutCase[] = [
  fixed("plain", "renew", {}),
  fixed("B1", "renew", {
    flannel: client({ form: "exec-start", onEtcd: "After", restart: "quick" }),
    docker: "required-by",
    hasContainer: true,
  }),
  fixed("B2", "move", { apiServer: client({ form: "exec-start", endpoints: "loopback" }), edits: "late" }),
  fixed("B3", "renew", { apiServer: client({ form: "one-variable" }) }),
  fixed("B4", "move", { apiServer: client({ onEtcd: "Requires" }) }),
  fixed("B5", "renew", { flannel: client({ form: "own-variables" }), prefix: flannelsOwnPrefix }),
  fixed("gate", "move", {
    apiServer: client({ form: "one-variable", endpoints: "loopback", onEtcd: "Requires" }),
    flannel: client({ form: "exec-start" }),
    prefix: flannelsOwnPrefix,
    docker: "required-by",
    edits: "late",
  }),
];

/** @param id a seed, or the name of a fixed case @throws Error for another word */
export function caseNamed(id: string): LayoutCase {
  const found = /^[1-9]\d{0,8}$/.test(id) ? drawnCase(Number(id)) : fixedCases.find((one) => one.id === id);
  if (found !== undefined) return found;
  throw new Error(`"${id}" is no seed, and none of ${fixedCases.map((one) => one.id).join(", ")}`);
}
