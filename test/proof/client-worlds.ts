/** A world of the proof with listed clients, in each of their layouts. */
import { memberSide } from "../../src/base/tls/side.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import { settingsFileText } from "../../src/cluster-file/clients/every-kind.ts";
import type { ListedClient } from "../../src/cluster-file/clients/listed-client.ts";
import { everyone, type MemberSpec, type Spec } from "../../src/cluster-file/spec.ts";
import type { ClientFacts } from "../../src/engine/observe/clients/client-facts.ts";
import type { Facts } from "../../src/engine/observe/facts.ts";
import type { ClientPort } from "../../src/engine/plan/clients/access.ts";
import type { ClientScene } from "../../src/engine/plan/clients/scene.ts";
import { withClients } from "../fake/clients/clients-world.ts";
import { cut } from "./changes.ts";
import { contextOf } from "./outcome.ts";
import type { World } from "./worlds.ts";

/** `dials` and `requires` mean the last member of the old file, which is the one that leaves or moves. */
interface Sketch {
  readonly dials?: "one" | "loopback";
  readonly isOwners?: true;
  readonly requires?: "Requires" | "BindsTo";
  readonly state?: "off" | "unready";
}

const layouts: Readonly<Record<string, readonly Sketch[]>> = {
  "one API server": [{}],
  "two API servers": [{}, {}],
  "one endpoint": [{ dials: "one" }, {}],
  loopback: [{ dials: "loopback" }],
  "loopback in the owner's flags": [{ dials: "loopback", isOwners: true }, {}],
  "the owner's flags": [{ isOwners: true }],
  "Requires=": [{ requires: "Requires" }],
  "BindsTo=": [{ requires: "BindsTo" }, {}],
  "the other host is off": [{}, { state: "off" }],
  "the other one is not ready": [{}, { state: "unready", isOwners: true }],
};

const loopbackUrl = "https://127.0.0.1:2379";

function factsOfSketch(sketch: Sketch, client: ListedClient, spec: Spec, old: readonly MemberSpec[]): ClientFacts {
  const last = old.at(-1)!;
  const all = old.map((member) => member.client.url);
  const endpoints = { one: [last.client.url], loopback: [loopbackUrl], all }[sketch.dials ?? "all"];
  const { ca, cert, key } = client.paths;
  const tls = spec.tls && { ca, cert, key };
  const text = settingsFileText(client.kind, { spec, endpoints, tls, login: undefined, scope: undefined });
  const certificate = { issuer: "", user: client.user, names: [], state: "fit" } as const;
  const aliases = sketch.dials === "loopback" ? [{ url: loopbackUrl, member: last.name, address: "127.0.0.1" }] : [];
  return {
    state: sketch.state === "off" ? "unknown" : "started",
    isReady: sketch.state === undefined,
    isStarting: false,
    isStale: false,
    flags: { endpoints, ...tls },
    source: sketch.isOwners === true ? "owner" : "delivered",
    files: { settings: { digest: digestOf(text), endpoints }, certificate },
    uses: { endpoints, aliases, presumed: [], overrides: [], cas: undefined, certificate },
    balancers: [],
    requires: sketch.requires === undefined ? [] : [{ member: last.name, isBound: sketch.requires === "BindsTo" }],
    dependents: [],
    interrupts: [],
    obstacle: undefined,
  };
}

/** A member has its old address until it is started with other settings. */
function portsOf(spec: Spec, old: readonly MemberSpec[], before: Facts) {
  return ({ members }: Facts): ClientPort[] =>
    Object.entries(members).flatMap(([name, own]) => {
      const isStarted = !["", before.members[name]?.config].includes(own.config);
      const member = [...(isStarted ? [] : old), ...everyone(spec)].find((one) => one.name === name);
      if (member === undefined || own.listed === "absent") return [];
      const side = memberSide(name, "client", {}, {});
      return [{ name, own, side, urls: [member.client.url], listens: [member.client.url, loopbackUrl] }];
    });
}

export function* withEveryLayout(world: World): Generator<World> {
  const old = cut(world.change, world.size)!.before.members.slice(0, world.size);
  for (const [layout, sketches] of Object.entries(layouts)) {
    const hosts = sketches.map((_sketch, index) => `cp${index}`).join();
    const spec = withClients(world.request.spec, `{ kube-apiserver: { hosts: [${hosts}] } }`);
    const clients = spec.clients!.map((client, at) => [client.name, factsOfSketch(sketches[at]!, client, spec, old)]);
    const facts = { ...world.facts, clients: Object.fromEntries(clients) };
    const clientScene: ClientScene = {
      spec,
      observation: contextOf(world.request, facts).observation,
      observed: facts,
      seen: { hosts: {}, records: {}, memberUrls: [], external: undefined },
      choices: { downtime: world.request.downtime },
      portsAt: portsOf(spec, old, facts),
      canIssue: () => false,
    };
    const request = { ...world.request, spec, clientScene };
    yield { ...world, facts, request, label: () => `${world.label()}; clients: ${layout}` };
  }
}
