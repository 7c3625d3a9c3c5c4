/** The members of a case are the services of a Compose project. A lost host is a removed container and volume. */
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { seenFromHere } from "../../lab/fault-places.ts";
import type { LabHost } from "../../lab/host.ts";
import { quoted } from "../../harness/drivers/containers.ts";
import { membersOf, type RepairCase } from "../case.ts";
import type { CertificatesFor } from "../certificates.ts";
import { asConfigFile } from "../definitions.ts";
import { certificateNamesOf, settingsOf, type Bootstrap, type Layout, type Settings } from "../settings.ts";
import type { Shell, Site } from "../site.ts";
import { scriptOf } from "../start-scripts.ts";
import { composeFile, composeLayout } from "./compose-file.ts";
import { etcdctlOn } from "./etcdctl.ts";
import { shellWithDocker } from "./shells.ts";

const project = "shop";
const directory = `/srv/${project}`;

export class ComposeSite implements Site {
  readonly members: readonly string[];
  readonly layout: Layout;
  readonly shell: Shell;
  readonly etcdctl: Site["etcdctl"];
  readonly #defined = new Map<string, Settings>();
  readonly #hosted = new Set<string>();
  private readonly host: LabHost;
  private readonly one: RepairCase;

  constructor(host: LabHost, one: RepairCase, certificatesFor: CertificatesFor) {
    this.host = host;
    this.one = one;
    const layout = composeLayout(one);
    this.members = membersOf(one);
    this.layout = layout;
    this.shell = shellWithDocker(host, project, one.version);
    const certificates = certificatesFor(certificateNamesOf(one, layout, this.members));
    cpSync(certificates, join(host.root, directory, "tls"), { recursive: true });
    const names = join(host.root, "srv/hosts");
    writeFileSync(names, this.members.map((name) => `${layout.addressOf(name)} ${layout.hostOf(name)}\n`).join(""));
    this.etcdctl = etcdctlOn(host, one, layout, { certificates, names, replaces: "/etc/hosts" });
  }

  define(members: readonly string[], bootstrap: Bootstrap): Promise<void> {
    return this.replaceHosts(members, () => bootstrap);
  }

  async replaceHosts(members: readonly string[], bootstrapOf: (member: string) => Bootstrap): Promise<void> {
    const write = (name: string, text: string): void => writeFileSync(join(this.host.root, directory, name), text);
    for (const member of members) {
      const settings = settingsOf(this.one, this.layout, member, bootstrapOf(member));
      this.#defined.set(member, settings);
      this.#hosted.add(member);
      if (this.one.definition === "file") write(`${member}.yaml`, asConfigFile(settings));
      if (this.one.script !== "none") write(`${member}.sh`, scriptOf(this.one, this.layout, member));
    }
    write("compose.yaml", composeFile(this.one, this.#defined));
    await this.#recreate(members);
  }

  dataOf(member: string): string {
    return seenFromHere(this.host, `/var/lib/docker/volumes/${project}_${member}/_data`);
  }

  async whileDown(members: readonly string[], work: () => void): Promise<void> {
    await this.#run(`docker stop -t 2 ${quoted(members)}`);
    work();
    await this.#run(`docker start ${quoted(members)}`);
  }

  async hasExited(member: string): Promise<boolean> {
    return Number(await this.#run(`docker inspect --format '{{.RestartCount}}' ${member}`)) > 0;
  }

  async loseHosts(members: readonly string[]): Promise<void> {
    const volumes = members.map((member) => `${project}_${member}`);
    await this.#run(`docker rm --force ${quoted(members)}; docker volume rm ${quoted(volumes)}`);
    for (const member of members) this.#hosted.delete(member);
  }

  /** Compose stops all old containers before it starts a new one. */
  restartAll(): Promise<void> {
    return this.#recreate([...this.#hosted]);
  }

  async ownersFiles(): Promise<Readonly<Record<string, string>>> {
    const format = "{{.Id}} {{json .Config}} {{json .HostConfig.RestartPolicy}}  the container {{.Name}}";
    const lines = await this.#run(`find . -type f -exec sha256sum {} +
      docker inspect --format '${format}' ${quoted([...this.#hosted])}`);
    return Object.fromEntries([...lines.matchAll(/(.+) {2}(.+)/g)].map(([, value = "", name = ""]) => [name, value]));
  }

  logOf(member: string): Promise<string> {
    return this.#run(`docker logs --tail 400 ${member} 2>&1 | cut -c 1-700`);
  }

  describeAccess(): string {
    return `Docker's host, with the project in ${directory}: nsenter -t ${this.host.init} -m -u -i -n -p -r -w`;
  }

  /** The host has no other containers than those of this case and quorate's helpers. */
  async remove(): Promise<void> {
    await this.#run(`docker ps --all --quiet | xargs -r docker rm --force
      docker compose down --volumes
      rm -r ${directory} /root/operator-*`);
  }

  async #recreate(members: readonly string[]): Promise<void> {
    await this.#run(`docker compose up --detach --force-recreate --timeout 2 ${quoted(members)}`);
  }

  #run(script: string): Promise<string> {
    return this.host.must(`set -e; cd ${directory}; ${script}`);
  }
}
