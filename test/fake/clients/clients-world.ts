/** A fake world whose cluster file lists clients. */
import { expect } from "vitest";
import type { Host } from "../../../src/adapters/host/host.ts";
import { parseSpec } from "../../../src/cluster-file/load.ts";
import type { Spec } from "../../../src/cluster-file/spec.ts";
import { attempt, type AttemptOptions } from "../attempt.ts";
import { issuerIn, keyCanary } from "../fake-authority.ts";
import type { FakeSession, FakeWorld } from "../fake-world.ts";
import { CountingWorld } from "../restoring.ts";
import { FakeClient } from "./fake-client.ts";
import { Secret } from "../../../src/adapters/pki/secret.ts";
import type { KeyClient } from "../../../src/adapters/etcd/keys/api.ts";

export const everyKind = "{ kubeadm: { hosts: [cp1, cp2] }, kube-apiserver: { hosts: cp3 }, flannel: { hosts: n1 } }";

/** A cluster without the section `auth` accepts flannel's full access. */
export function withClients(spec: Spec, listed = everyKind): Spec {
  const clients = spec.auth === undefined ? listed.replace("flannel: {", "$& accept-full-access: true,") : listed;
  const text = `name: x\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\nclients: ${clients}\n`;
  return { ...spec, clients: parseSpec(text, { file: "cluster.yaml" }).clients };
}

const notForClients = () => Promise.reject(new Error("a client's host is neither locked nor observed as a member's"));

export class ClientsWorld extends CountingWorld {
  configMap = "";
  readonly balancers = new Map<string, readonly string[]>();
  readonly clients = (this.spec.clients ?? []).map((client) => new FakeClient(client, this));
  /** Certificates up to this number have the state `unfit`. */
  unfitUpTo = 0;
  unfit: "due" | "expired" | "revoked" = "due";
  issued = 0;
  /** The prefixes under which etcd has a network for flannel. */
  networks = ["/kubernetes/network"];
  /** Called before each action that changes a client's host. */
  beforeChange: (session: FakeSession) => void = () => undefined;

  /** A running cluster, whose clients were installed from the delivered files. */
  static async running(spec: Spec, clients = everyKind): Promise<ClientsWorld> {
    const world = new ClientsWorld(withClients(spec, clients));
    expect((await attempt(world)).report).toMatchObject({ outcome: "done" });
    for (const client of world.clients) client.install();
    await world.settle();
    return world;
  }

  settle = () => this.clock.sleep(30_000);

  on = (host: string): FakeClient => this.clients.find(({ client }) => client.name.endsWith(` ${host}`))!;

  /** Applies a file with the same clients. @returns also what a client of Kubernetes would have suffered */
  async change(to: Spec = this.spec, options: AttemptOptions = {}) {
    this.add(to);
    const harms = new Set<string>();
    const ended = await attempt(this, {
      ...options,
      spec: { ...to, clients: this.spec.clients },
      onEvent: (event) => {
        if (event.type !== "stage-done") return;
        for (const { client, reachesEtcd } of this.clients) if (!reachesEtcd) harms.add(`${client.name} is cut off`);
      },
    });
    const problems = ended.plan?.problems.map(({ code, severity }) => `${severity} ${code}`);
    return { ...ended, problems, harms: [...harms, ...this.#outages.splice(0)] };
  }

  readonly #outages: string[] = [];

  override session(...given: Parameters<FakeWorld["session"]>): FakeSession {
    const session = super.session(...given);
    const { authority } = session;
    const hostOf = ({ name }: { name: string }): Host => ({
      name,
      roundTrips: 0,
      observe: notForClients,
      lock: notForClients,
      unlock: notForClients,
      close: async () => undefined,
      act: async (actions) => {
        for (const action of actions) {
          if (!("answer" in action)) this.beforeChange(session);
          await session.clock.sleep(50);
          await this.clients.find(({ client }) => client.name === name)!.perform(action);
          const isUp = this.clients.some(({ client, isReady }) => client.kind !== "flannel" && isReady);
          if (action.do === "restart-client" && !isUp) this.#outages.push(`no API server after the restart of ${name}`);
        }
      },
    });
    const clients: FakeSession["clients"] = {
      hostOf,
      describe: async (pem) => {
        const [, number, commonName] = /^client certificate (\d+) of (\S+), by/.exec(pem) ?? [];
        if (commonName === undefined) return undefined;
        const state = Number(number) <= this.unfitUpTo ? this.unfit : "fit";
        return { commonName, names: [], issuers: authority.fingerprints?.(issuerIn(pem)), state, notAfter: 2e12 };
      },
      pairFor: async ({ user }) => {
        const signer = await authority.bundle((await authority.trustAnchors()).signing);
        return {
          cert: `client certificate ${(this.issued += 1)} of ${user}, by: ${signer}`,
          key: new Secret(keyCanary),
        };
      },
    };
    const member: FakeSession["cluster"]["member"] = (url) => {
      const usual = session.cluster.member(url);
      const keys = async (): Promise<KeyClient> => {
        const counting = await usual.keys();
        const range: KeyClient["kv"]["range"] = async (key, ...rest) => {
          const answer = await counting.kv.range(key, ...rest);
          if (!String(key).endsWith("/config")) return answer;
          const isNetwork = this.networks.some((prefix) => key === `${prefix}/config`);
          const value = Buffer.from(isNetwork ? '{"Network":"172.30.0.0/16"}' : '{"ttl":30}');
          const revisions = { createRevision: 1n, modRevision: 1n, version: 1n };
          return { ...answer, count: 1n, kvs: [{ key: Buffer.from(key), value, lease: 0n, ...revisions }] };
        };
        return { ...counting, kv: { ...counting.kv, range } };
      };
      return { ...usual, keys };
    };
    return { ...session, cluster: { ...session.cluster, member }, clients };
  }
}
