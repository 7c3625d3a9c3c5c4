/**
 * Keeps the observation of a run up to date, by reading only the sources that show a step's effect. Members are polled
 * often over the network; hosts, which need a round trip, seldom.
 */
import type { PeerLink } from "../../adapters/etcd/cluster.ts";
import type { HostObservation, HostQuestion, ServiceFact } from "../../adapters/host/host.ts";
import { factsOf } from "../observe/facts-of.ts";
import { equal, withMember, type Facts } from "../observe/facts.ts";
import { servingIn, servingUrl, type Observation } from "../observe/observation.ts";
import { observeEndpoint, observeTrust, perMember, withAuth, withLinks, withPublished } from "../observe/observe.ts";
import { withStalled } from "../observe/proposals.ts";
import { runningQuorum } from "../observe/quorum.ts";
import { questionFor } from "../observe/question.ts";
import { listedFacts } from "../observe/listed-facts.ts";
import { observeListed } from "../observe/observe-listed.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { everyone, everyPlace } from "../../cluster-file/spec.ts";
import type { FactSource } from "../steps/step.ts";
import { hasHosts, type HostSite, type Site } from "../../world/upkeep-world.ts";
import type { Emit } from "./events.ts";
import type { ListWatch } from "./list-watch.ts";
import { dialTimeoutOf, Restarts } from "./restarts.ts";
import { StreamLogs } from "./stream-logs.ts";
import type { Formed } from "../../adapters/records/ledger.ts";
import { isLocalCluster } from "../../cluster-file/local-cluster.ts";
import { withAnswer } from "../observe/host-parts.ts";
import type { ClientsObservation, SeenClient } from "../observe/clients/client-observation.ts";
import { clientNamed, isApiServer, type ListedClient } from "../../cluster-file/clients/listed-client.ts";
import { observeClientAgain } from "../observe/clients/observe-client.ts";
import { observeExternal } from "../observe/clients/observe-clients.ts";
import { withSource } from "../observe/observe-source.ts";
import type { Step } from "../steps/kinds.ts";
import { ClientStarts } from "./client-starts.ts";

/** Milliseconds for one request to a member. */
const observationDeadline = 1_000;
/** Milliseconds for a started member to dial the others, besides the time for which a connection must be active. */
const timeToDial = 22_000;

interface WatcherContext extends Site {
  readonly versions: readonly string[];
  readonly observation: Observation;
  readonly formed: Formed | undefined;
  readonly saved: readonly string[];
  readonly emit?: Emit;
  /** Only for a repair. */
  readonly list?: ListWatch | undefined;
}

export class Watcher {
  readonly spec: Connection;
  readonly list: ListWatch | undefined;
  /** A lost quorum was reported and has not been restored yet. */
  quorumLost = false;
  /** Milliseconds for a member to be connected after its first answer. */
  readonly connectTimeout: number;
  readonly clientStarts = new ClientStarts();
  readonly #world: Site["world"];
  /** undefined with endpoints alone: then every source is observed by asking all members. */
  readonly #hosts: HostSite | undefined;
  readonly #context: WatcherContext;
  #observation: Observation;
  readonly #peers = new Map<string, boolean>();
  readonly #restarts: Restarts;
  readonly #streamLogs: StreamLogs | undefined;
  readonly #earlierStarts = new Map<string, string | undefined>();
  /** By member: whether enough voters ran for a quorum right before the member was started. */
  readonly #hadQuorum = new Map<string, boolean>();
  /** Facts of the current observation; undefined until they are needed. */
  #facts: Facts | undefined;

  constructor(context: WatcherContext) {
    this.spec = context.spec;
    this.list = context.list;
    const hosts: HostSite | undefined = hasHosts(context) ? context : undefined;
    this.#hosts = hosts;
    const dialTimeout = hosts === undefined ? 0 : dialTimeoutOf(hosts.spec, context.observation.hosts);
    this.#restarts = new Restarts(dialTimeout);
    this.#streamLogs = hosts && new StreamLogs({ ...hosts, emit: context.emit, dialTimeout });
    this.connectTimeout = timeToDial + dialTimeout;
    this.#world = context.world;
    this.#context = context;
    this.#observation = context.observation;
  }

  facts(): Facts {
    this.#facts ??= this.#fold();
    return this.#facts;
  }

  #fold(): Facts {
    if (this.#hosts === undefined) return listedFacts(this.spec, this.#observation);
    const { versions, formed, saved } = this.#context;
    let facts = factsOf(this.#hosts.spec, this.#observation, versions, formed, saved);
    for (const [name, serves] of this.#peers) {
      if (serves) facts = withMember(facts, name, { peer: "yes" });
    }
    return facts;
  }

  host(name: string): HostObservation | undefined {
    return this.#observation.hosts[name];
  }

  /** A former member whose host is dead, as far as this run has seen. Each request to it would wait for its deadline. */
  isGone(name: string): boolean {
    const isFormer = this.#hosts?.spec.former.some((member) => member.name === name) === true;
    return isFormer && this.host(name)?.reach === "unreachable" && this.#observation.etcd[name]?.state === "silent";
  }

  /** The last observation of everything. */
  observation(): Observation {
    return this.#observation;
  }

  /** Call before starting a member's process: from then on, the supervisor's reports on earlier starts are ignored. */
  expectStart(name: string): void {
    const host = this.host(name);
    this.#earlierStarts.set(name, host?.reach === "reachable" ? host.service.invocation : undefined);
    this.#hadQuorum.set(name, runningQuorum(this.facts()).spare >= 0);
  }

  /** The supervisor's report about a member's process; undefined while it is about a start before this run's own. */
  service(name: string): ServiceFact | undefined {
    const host = this.host(name);
    if (host?.reach !== "reachable") return undefined;
    const { invocation } = host.service;
    return invocation !== undefined && invocation === this.#earlierStarts.get(name) ? undefined : host.service;
  }

  /** To be called after a member was started, cut off or frozen: discards its earlier answers and connections. */
  forget(name: string, after: "start" | "interruption" = "start"): void {
    this.#peers.delete(name);
    this.#streamLogs?.forget(name);
    if (after === "start") this.#restarts.note(name, this.#observation.etcd, this.#hadQuorum.get(name));
    else this.#restarts.noteInterruption(name, this.#observation.etcd, this.#world.clock.now());
    const why = after === "start" ? "it has just been started" : "it has not been asked since the fault ended";
    const silence = { state: "silent", why, kind: "unreachable" } as const;
    const stalled = this.#observation.stalled?.filter((other) => other !== name);
    this.#observation = { ...this.#observation, stalled, etcd: { ...this.#observation.etcd, [name]: silence } };
    this.#facts = undefined;
  }

  /** Observes the member's host, including the log of its process. */
  async readLog(name: string): Promise<HostObservation | undefined> {
    if (this.#hosts === undefined) return undefined;
    const { spec, world } = this.#hosts;
    const member = everyone(spec).find((candidate) => candidate.name === name);
    if (member === undefined) return undefined;
    return world.host(name).observe({ ...questionFor(spec, member, this.#context.versions), log: true });
  }

  /** Observes the client APIs of all members in parallel. */
  async observeCluster(): Promise<void> {
    if (this.#hosts === undefined) {
      this.#observation = await observeListed(this.spec, this.#world, this.#observation);
      this.#facts = undefined;
      return;
    }
    const etcd = await perMember(everyone(this.spec), async ({ name, client }) => {
      const last = this.isGone(name) ? this.#observation.etcd[name] : undefined;
      return last ?? observeEndpoint(this.#world.cluster.member(client.url), observationDeadline);
    });
    const observation = await withPublished(this.spec, this.#world, { ...this.#observation, etcd });
    this.list?.see(observation.etcd);
    // Hosts may have been observed in the meantime.
    this.#observation = { ...this.#observation, etcd: keepLinks(observation.etcd, this.#observation.etcd) };
    this.#facts = undefined;
  }

  /** Reads the connections that all members report. @param relied whether a step depends on them */
  async observeConnections(relied = false): Promise<void> {
    if (this.#hosts === undefined) return this.observeCluster();
    const { clock } = this.#world;
    const reported = (await withLinks(this.#hosts.spec, this.#hosts.world, this.#observation)).etcd;
    let etcd = this.#restarts.proven(reported, clock.elapsed(), relied);
    if (!equal(linksOf(etcd), linksOf(reported))) {
      const at = clock.elapsed();
      const hosts = await this.#streamLogs?.read(this.#restarts.unproven(at));
      etcd = this.#restarts.proven(reported, at, relied, hosts);
    }
    this.#observation = { ...this.#observation, etcd };
    this.#facts = undefined;
  }

  /** Whether an observation of the hosts should include their members' Raft streams. */
  get needsStreams(): boolean {
    return this.#restarts.hasStarted && !this.#isLocal;
  }

  /**
   * @returns the same answers; connections are inactive until both sides have dialled. On one machine, that is so
   * before members that were started together elect a leader.
   * @param hosts observed together with the answers
   */
  proven(etcd: Observation["etcd"], hosts: Observation["hosts"] = {}): Observation["etcd"] {
    return this.#restarts.proven(etcd, this.#world.clock.elapsed(), !this.#isLocal, hosts);
  }

  /** Whether `proven` withholds connections that are active. A wait for the timer is reported. */
  awaitsProof(): boolean {
    if (this.#isLocal) return false;
    const unproven = this.#restarts.unproven(this.#world.clock.elapsed());
    this.#streamLogs?.reportTimer(unproven);
    return unproven.size > 0;
  }

  get #isLocal(): boolean {
    return this.#hosts !== undefined && isLocalCluster(this.#hosts.spec);
  }

  /** Call before a step starts a listed client: from then on, its earlier process no longer counts. */
  expectClientStart(step: Step): void {
    const before = this.client(step.member);
    // systemd's own restart of a unit that has failed would restart its dependents, so the old files must return first.
    const hasOneTry = step.kind === "restart-client" && step.putsBack && (before?.dependents.length ?? 0) > 0;
    this.clientStarts.expect(step.member, before, hasOneTry);
    // What the ConfigMap says is unknown after a restore.
    this.#takeClients({ external: undefined, hosts: before && { [step.member]: { ...before, isStale: true } } });
  }

  /** The last observation of a listed client; undefined when its host has not answered. */
  client(name: string): SeenClient | undefined {
    const seen = this.#observation.clients?.hosts[name];
    return seen?.state === "unknown" ? undefined : seen;
  }

  /** The clients' files are judged by the CAs that the records have now. */
  async #lookAtClients(clients: readonly ListedClient[], site: HostSite): Promise<void> {
    await Promise.all(
      clients.map(async (client) => {
        const seen = await observeClientAgain(client, site, this.client(client.name));
        this.#takeClients({ hosts: { [client.name]: this.clientStarts.see(client.name, seen) } });
      }),
    );
    const trustAnchors = site.spec.tls && (await site.world.authority.trustAnchors());
    this.#observation = { ...this.#observation, trustAnchors };
    this.#facts = undefined;
  }

  #takeClients({ hosts, ...others }: Partial<Pick<ClientsObservation, "external" | "hosts">>): void {
    const known = this.#observation.clients;
    const clients = known && { ...known, ...others, hosts: { ...known.hosts, ...hosts } };
    this.#observation = { ...this.#observation, clients };
    this.#facts = undefined;
  }

  /** Only a run whose plan rests on proposals repeats them. */
  async #propose(): Promise<void> {
    if (this.#context.observation.stalled === undefined) return;
    const { stalled } = await withStalled(this.spec, this.#world.cluster, this.#observation);
    this.#observation = { ...this.#observation, stalled };
    this.#facts = undefined;
  }

  /** @param parts of the host; all by default */
  async look(name: string, source: FactSource, parts?: HostQuestion["only"]): Promise<void> {
    if (source === "proposals") return this.#propose();
    if (this.#hosts === undefined) return source === "host" ? undefined : this.observeCluster();
    const { spec, world } = this.#hosts;
    if (source === "cluster") {
      await this.observeCluster();
      return this.observeConnections(true);
    }
    if (source === "connections") return this.observeConnections(true);
    if (source === "listed-client") return this.#lookAtClients([clientNamed(spec, name)], this.#hosts);
    if (source === "api-servers") {
      // Each look at a host that is down would wait for its deadline.
      const answering = spec.clients?.filter((client) => isApiServer(client) && this.client(client.name) !== undefined);
      return isApiServer(clientNamed(spec, name)) ? this.#lookAtClients(answering ?? [], this.#hosts) : undefined;
    }
    if (source === "config-map")
      return this.#takeClients({
        external: await observeExternal(this.#hosts, this.#observation.clients?.hosts ?? {}),
      });
    if (source === "auth") {
      this.#observation = await withAuth(spec, world, this.#observation);
      this.#facts = undefined;
      return undefined;
    }
    const member = everyPlace(spec).find((candidate) => candidate.name === name);
    if (member === undefined) return undefined;
    if (source === "host") {
      const known = this.host(name);
      const only = known?.reach === "reachable" ? parts : undefined;
      const question = { ...questionFor(spec, member, this.#context.versions), ...(only && { only }) };
      const answer = withAnswer(known, await world.host(name).observe(question), question);
      const host = await withSource(spec, world, name, answer);
      const hosts = { ...this.#observation.hosts, [name]: host };
      const trust = await observeTrust(spec, world, hosts, world.clock.now());
      this.#observation = { ...this.#observation, hosts: { ...this.#observation.hosts, [name]: host }, ...trust };
    } else if (source === "peer") {
      this.#peers.set(name, await world.cluster.peerServes(member.peer.url, observationDeadline));
    } else {
      const url = servingUrl(this.#observation, member);
      const endpoint = { ...(await observeEndpoint(world.cluster.member(url), observationDeadline)), url };
      this.#observation = {
        ...this.#observation,
        etcd: { ...this.#observation.etcd, ...keepLinks({ [name]: endpoint }, this.#observation.etcd) },
      };
    }
    this.#facts = undefined;
    return undefined;
  }
}

/** Connections are read less often than other facts; the last known ones are kept until then. */
function keepLinks(now: Observation["etcd"], before: Observation["etcd"]): Observation["etcd"] {
  return Object.fromEntries(
    Object.entries(now).map(([name, endpoint]) => {
      const known = before[name];
      if (endpoint.state !== "serving" || known?.state !== "serving") return [name, endpoint];
      const same = endpoint.status.memberId === known.status.memberId;
      return [name, same ? { ...endpoint, links: known.links, follows: known.follows } : endpoint];
    }),
  );
}

const linksOf = (etcd: Observation["etcd"]): readonly PeerLink[] => servingIn(etcd).flatMap(({ links = [] }) => links);
