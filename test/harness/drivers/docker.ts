/** One host with dockerd and Compose, and clusters on it as people write them. */
import { copyFile, cp, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { stringify } from "yaml";
import { clients, needClients } from "../../recovery/real-clients.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { plainOutput } from "../../support/plain-output.ts";
import type { ExecuteOptions, Timed } from "../../lab/execute.ts";
import type { LabHost } from "../../lab/host.ts";
import { busyboxImage, etcdImage, imageLoader } from "../../lab/images.ts";
import { createLab, tutorialHosts, type Lab } from "../../lab/lab.ts";
import { installQuorate } from "../../lab/operator-machine.ts";
import { Place, quoted, slowlyUntil, tlsPath, volumePath, type PlaceOptions } from "./containers.ts";

export interface DockerOptions extends PlaceOptions {
  /** quorate runs on the operator's machine. */
  readonly overSsh?: boolean;
  /** Each member's client port is published on a free port of the host. */
  readonly publish?: boolean;
  /** Under Compose: etcd runs as this user, who owns the volumes. */
  readonly user?: string;
  /** Under Compose: the members are only in an overlay network, to which their host has no route. */
  readonly overlay?: boolean;
}

export interface DockerLab {
  readonly lab: Lab;
  readonly host: LabHost;
  /** A Compose project in /srv/NAME with the services etcd-0, etcd-1 and so on. Resolves when all serve. */
  compose(name: string, options?: DockerOptions): Promise<DockerPlace>;
  /** The member etcd-0 alone, by `docker run --name NAME`. */
  run(name: string, options?: Omit<DockerOptions, "members">): Promise<DockerPlace>;
  /** A stack of Swarm with the services NAME_etcd-0 and so on, in an overlay network. Certificates are its secrets. */
  stack(name: string, options?: DockerOptions): Promise<DockerPlace>;
  destroy(): Promise<void>;
}

interface DockerHost {
  readonly lab: Lab;
  readonly host: LabHost;
  /** The command that runs quorate there. */
  readonly quorate: string;
}

/** The settings below /proc/sys/net are those of the host's own network namespace, and dockerd needs them for a bridge. */
const withBridges = `set -e
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,rw /proc/sys/net
  echo '{ "storage-driver": "vfs" }' >/etc/docker/daemon.json
  systemctl restart docker`;

/** The kernel may lack IPVS, which the routing mesh needs. */
const withSwarm = ({ address }: LabHost): string => `set -e
  docker node ls >/dev/null 2>&1 && exit
  docker swarm init --advertise-addr ${address} --listen-addr ${address}
  echo y | docker network rm ingress
  docker network create --driver overlay --attachable overlay`;

export async function createDockerLab(): Promise<DockerLab> {
  needClients();
  const lab = await createLab({ hosts: tutorialHosts.slice(0, 1), containers: true });
  try {
    const host = lab.host("etcd-host0");
    const plugins = join(host.root, "usr/local/lib/docker/cli-plugins");
    await mkdir(plugins, { recursive: true });
    await copyFile(clients.compose, join(plugins, "docker-compose"));
    await host.must(withBridges);
    const machine = { lab, host, quorate: await installQuorate(host) };
    const load = imageLoader(host, "docker load");
    await load(busyboxImage);
    const started = async (place: DockerPlace): Promise<DockerPlace> => {
      await load(etcdImage(place.version));
      await cp(etcdFolder(place.version), join(host.root, "opt/quorate", place.version), {
        recursive: true,
        dereference: true,
      });
      if (place instanceof SwarmStack || place.options.overlay === true) await host.must(withSwarm(host));
      await place.create();
      return place;
    };
    return {
      lab,
      host,
      compose: (name, options = {}) => started(new ComposeProject(machine, name, options)),
      run: (name, options = {}) => started(new PlainContainer(machine, name, { ...options, members: 1 })),
      stack: (name, options = {}) => started(new SwarmStack(machine, name, options)),
      destroy: () => lab.destroy(),
    };
  } catch (problem) {
    await lab.destroy();
    throw problem;
  }
}

export abstract class DockerPlace extends Place<DockerOptions> {
  readonly words: readonly string[];
  readonly clusterName: string = this.name;
  /** On the host: it has the compose file and the certificates. */
  readonly directory: string;
  /** On the host: quorate's working directory, which is empty at first. */
  readonly workDirectory: string;
  readonly #quorate: string;
  #memoryOfLast: number | undefined;

  constructor({ lab, host, quorate }: DockerHost, name: string, options: DockerOptions) {
    super(lab, host, name, options);
    this.words = options.overSsh === true ? this.operatorWords : ["--container", name];
    this.directory = `/srv/${name}`;
    this.workDirectory = `/root/${name}`;
    this.#quorate = quorate;
  }

  abstract containerOf(member: string): string;
  protected abstract volumeNameOf(member: string): string;
  /** Starts what is missing or has changed. @param isForced replaces the other containers too */
  protected abstract up(isForced: boolean): Promise<void>;

  async create(): Promise<void> {
    await this.host.must(`mkdir -p ${this.directory}/tls ${this.workDirectory}`);
    for (const [file, text] of Object.entries(this.options.tls === true ? this.issueCertificates() : {}))
      await writeFile(join(this.host.root, this.directory, "tls", file), text, { mode: 0o600 });
    await this.up(false);
    await this.finishBootstrap();
  }

  /** Runs quorate as root on the host of the containers, unless it is to reach them through ssh. */
  quorate(args: readonly string[], options: ExecuteOptions = {}): Promise<Timed> {
    if (this.options.overSsh === true) return this.asOperator(args, options);
    const own = { HOME: "/root", PATH: `/opt/quorate/${this.version}:/usr/local/bin:/usr/bin:/bin` };
    const variables = Object.entries({ ...own, ...plainOutput, ...options.env }).map((pair) => pair.join("="));
    const script = `cd ${this.workDirectory} && exec env ${quoted(variables)} ${this.#quorate} ${quoted(args)}`;
    return this.host.exec(script, { timeout: 300_000, ...options });
  }

  override get operatorWords(): readonly string[] {
    return ["--container", `root@${this.host.address}/${this.name}`];
  }

  async reapply(): Promise<void> {
    await this.up(true);
    await this.untilServing();
  }

  /** Those of the whole host, since a helper container belongs to no project. */
  async objects(): Promise<readonly string[]> {
    const script = "docker ps --all --format 'container/{{.Names}}' && docker volume ls --format 'volume/{{.Name}}'";
    return (await this.host.must(script)).split("\n").filter(Boolean).sort();
  }

  async remove(): Promise<void> {
    const containers = quoted(this.members.map((member) => this.containerOf(member)));
    const volumes = quoted(this.members.map((member) => this.volumeNameOf(member)));
    await this.host.must(`docker rm --force ${containers} && docker volume rm ${volumes}`);
  }

  volumeOf(member: string): string {
    return `/var/lib/docker/volumes/${this.volumeNameOf(member)}/_data`;
  }

  protected enter(member: string): readonly string[] {
    return ["docker", "exec", "--interactive", this.containerOf(member)];
  }

  protected async exitsOf(member: string): Promise<number> {
    return Number(await this.#inspect(member, ".RestartCount"));
  }

  protected async wasOomKilled(member: string): Promise<boolean> {
    return (await this.#inspect(member, ".State.OOMKilled")) === "true";
  }

  protected async limitMemory(mebibytes: number): Promise<void> {
    this.#memoryOfLast = mebibytes;
    await this.up(false);
  }

  /** As Docker writes a size; undefined without a limit. */
  protected memoryOf(member: string): string | undefined {
    const mebibytes = (member === this.members.at(-1) ? this.#memoryOfLast : undefined) ?? this.options.memoryMiB;
    return mebibytes === undefined ? undefined : `${mebibytes}m`;
  }

  protected commandOf(member: string): readonly string[] {
    const flags = Object.entries(this.settingsOf(member)).flatMap(([flag, value]) =>
      value === "true" ? [`--${flag}`] : [`--${flag}`, value],
    );
    return ["/usr/local/bin/etcd", ...flags];
  }

  async #inspect(member: string, field: string): Promise<string> {
    return (await this.host.must(`docker inspect --format '{{${field}}}' ${this.containerOf(member)}`)).trim();
  }
}

class ComposeProject extends DockerPlace {
  addressOf(member: string): string {
    return member;
  }

  containerOf(member: string): string {
    return `${this.name}-${member}-1`;
  }

  override async remove(): Promise<void> {
    await this.host.must(`cd ${this.directory} && docker compose down --volumes --timeout 0`);
  }

  protected volumeNameOf(member: string): string {
    return `${this.name}_${member}-data`;
  }

  protected async up(isForced: boolean): Promise<void> {
    const file = {
      services: Object.fromEntries(this.members.map((member) => [member, this.#serviceOf(member)])),
      volumes: Object.fromEntries(this.members.map((member) => [`${member}-data`, {}])),
      networks: this.options.overlay === true ? { default: { name: "overlay", external: true } } : undefined,
    };
    await writeFile(join(this.host.root, this.directory, "compose.yaml"), stringify(file));
    const { user } = this.options;
    const volumes = quoted(this.members.map((member) => this.volumeOf(member)));
    if (user !== undefined)
      await this.host.must(`cd ${this.directory} && docker compose create && chown ${user} ${volumes}`, {
        timeout: 300_000,
      });
    const script = `cd ${this.directory} && docker compose up --detach ${isForced ? "--force-recreate" : ""}`;
    await this.host.must(script, { timeout: 300_000 });
  }

  #serviceOf(member: string): object {
    const { tls, password, publish } = this.options;
    return {
      image: etcdImage(this.version).name,
      restart: "always",
      user: this.options.user,
      command: this.commandOf(member),
      environment: password === undefined ? undefined : { ETCD_ROOT_PASSWORD: password.replaceAll("$", "$$$$") },
      ports: publish === true ? ["2379"] : undefined,
      volumes: [`${member}-data:${volumePath}`, ...(tls === true ? [`./tls:${tlsPath}:ro`] : [])],
      mem_limit: this.memoryOf(member),
      memswap_limit: this.memoryOf(member),
    };
  }
}

class PlainContainer extends DockerPlace {
  addressOf(): string {
    return this.name;
  }

  containerOf(): string {
    return this.name;
  }

  protected volumeNameOf(): string {
    return `${this.name}-data`;
  }

  protected async up(): Promise<void> {
    const { tls, password, publish } = this.options;
    const memory = this.memoryOf("etcd-0");
    const flags = ["--detach", "--restart=always", `--name=${this.name}`, `--hostname=${this.name}`];
    flags.push(`--volume=${this.volumeNameOf()}:${volumePath}`);
    if (tls === true) flags.push(`--volume=${this.directory}/tls:${tlsPath}:ro`);
    if (password !== undefined) flags.push(`--env=ETCD_ROOT_PASSWORD=${password}`);
    if (publish === true) flags.push("--publish=2379");
    if (memory !== undefined) flags.push(`--memory=${memory}`, `--memory-swap=${memory}`);
    const run = quoted(["docker", "run", ...flags, etcdImage(this.version).name, ...this.commandOf("etcd-0")]);
    await this.host.must(`docker stop ${this.name}; docker rm ${this.name}; ${run}`);
  }
}

/** Swarm tries a pull before each task. At this address, that is refused at once. */
export const swarmImage = (version: string): string => `localhost:1/${etcdImage(version).name}`;

const secrets = ["ca.crt", "tls.crt", "tls.key"];

class SwarmStack extends DockerPlace {
  /** By member. Swarm keeps only the last few containers of a service. */
  readonly #ended = new Map<string, Set<string>>();

  addressOf(member: string): string {
    return member;
  }

  /** The name of its service: each task has another container. */
  containerOf(member: string): string {
    return `${this.name}_${member}`;
  }

  /** With the definitions of the services, and without their containers. */
  override async objects(): Promise<readonly string[]> {
    const services = quoted(this.members.map((member) => this.containerOf(member)));
    const definitions = await this.host.must(`docker service inspect --format '{{json .Spec}}' ${services}`);
    const others = (await super.objects()).filter((one) => !/^container\/(?!quorate-).+\.\d+\.\w+$/.test(one));
    // Swarm counts the restarts that were asked for in the definition.
    return [
      ...others,
      ...definitions
        .replaceAll(/"ForceUpdate":\d+/g, "")
        .trim()
        .split("\n"),
    ];
  }

  override async remove(): Promise<void> {
    await this.host.must(`docker stack rm ${this.name}`);
    const left = `docker ps --all --quiet --filter label=com.docker.stack.namespace=${this.name}`;
    await slowlyUntil("the tasks to be removed", async () => (await this.host.must(left)) === "");
    await this.host.must(`docker volume rm ${quoted(this.members.map((member) => this.volumeNameOf(member)))}`);
  }

  protected override enter(member: string): readonly string[] {
    return ["sh", "-c", `exec docker exec --interactive "$(${this.#list(member, "running")})" "$@"`, "sh"];
  }

  protected override async exitsOf(member: string): Promise<number> {
    const now = (await this.host.must(this.#list(member, "exited"))).split("\n").filter(Boolean);
    const all = new Set([...(this.#ended.get(member) ?? []), ...now]);
    this.#ended.set(member, all);
    return all.size;
  }

  protected volumeNameOf(member: string): string {
    return `${this.name}_${member}-data`;
  }

  protected async up(isForced: boolean): Promise<void> {
    const file = {
      version: "3.8",
      secrets: this.options.tls === true ? Object.fromEntries(secrets.map((one) => [one, { file: `tls/${one}` }])) : {},
      services: Object.fromEntries(this.members.map((member) => [member, this.#serviceOf(member)])),
      volumes: Object.fromEntries(this.members.map((member) => [`${member}-data`, {}])),
    };
    await this.host.must(`docker tag ${etcdImage(this.version).name} ${swarmImage(this.version)}`);
    await writeFile(join(this.host.root, this.directory, "stack.yaml"), stringify(file));
    await this.host.must(
      `cd ${this.directory} && docker stack deploy --resolve-image never -c stack.yaml ${this.name}`,
    );
    for (const member of isForced ? this.members : [])
      await this.host.must(`docker service update --quiet --force ${this.containerOf(member)}`, { timeout: 300_000 });
  }

  #list(member: string, status: string): string {
    const service = `label=com.docker.swarm.service.name=${this.containerOf(member)}`;
    return `docker ps --all --quiet --filter status=${status} --filter ${service}`;
  }

  #serviceOf(member: string): object {
    const { tls, password } = this.options;
    return {
      image: swarmImage(this.version),
      command: this.commandOf(member),
      environment: password === undefined ? undefined : { ETCD_ROOT_PASSWORD: password.replaceAll("$", "$$$$") },
      volumes: [`${member}-data:${volumePath}`],
      secrets: tls === true ? secrets.map((source) => ({ source, target: `${tlsPath}/${source}` })) : undefined,
      deploy: { endpoint_mode: "dnsrr", restart_policy: { delay: "3s" } },
    };
  }
}
