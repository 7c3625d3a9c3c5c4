/** A set-up that runs in a lab of its own, as a place of the catalogue of faults. */
import { existsSync } from "node:fs";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { untilServing } from "../../harness/etcdctl.ts";
import type { OwnedPlace } from "../../harness/place.ts";
import { memberCertificate, tutorialCertificates, type TutorialFiles } from "../by-hand.ts";
import { must, type Ended } from "../execute.ts";
import type { LabHost } from "../host.ts";
import { createLab, type Lab } from "../lab.ts";
import { slowlyUntil } from "../place.ts";
import type { SetUp } from "./set-up.ts";

/** The PATH of the operator's commands. */
export const operatorPath = "/usr/bin:/bin";

/** Units and drop-ins below /run take effect as those below /etc do. */
const watched = ["/etc", "/run/systemd/system", "/run/systemd/system.control"];

/** Prints etcd's programs on the PATH. A script of that name is no copy of etcd. */
const programsOnPath = `for name in etcd etcdctl etcdutl; do
  if path=$(command -v $name) && [ "$(head -c 2 "$path")" != '#!' ]; then echo "$path"; fi
done`;

const linesOf = (text: string): string[] => text.split("\n").filter(Boolean);

export class SetUpCluster implements OwnedPlace {
  readonly members: readonly string[];
  /** The operator's home and working directory, which is empty at first. */
  readonly operatorHome: string;
  /** Each command of quorate, with all that it printed. */
  readonly transcript: string[] = [];
  readonly lab: Lab;
  readonly setUp: SetUp;
  private readonly certificates: TutorialFiles | undefined;

  /** @param certificates those of etcdctl, if the set-up has TLS */
  private constructor(lab: Lab, setUp: SetUp, certificates: TutorialFiles | undefined) {
    this.lab = lab;
    this.setUp = setUp;
    this.certificates = certificates;
    this.members = setUp.members;
    this.operatorHome = join(lab.folder, "home");
  }

  /** Resolves when all members serve. The CA's key is deleted before they are installed. */
  static async of(setUp: SetUp): Promise<SetUpCluster> {
    const lab = await createLab({ containers: setUp.engine !== undefined });
    try {
      const issued = setUp.tls ? await issueCertificates(lab) : undefined;
      const cluster = new SetUpCluster(lab, setUp, issued?.ofClient);
      await mkdir(cluster.operatorHome);
      // An attempt to download fails at once, and on the host itself.
      for (const { root } of lab.hosts) await writeFile(join(root, "etc/resolv.conf"), "nameserver 127.0.0.1\n");
      await setUp.build(lab, (host) => {
        const files = issued?.ofHosts.get(host);
        if (files === undefined) throw new Error("a set-up without TLS has no certificates");
        return files;
      });
      await untilServing(cluster);
      return cluster;
    } catch (problem) {
      await lab.destroy();
      throw problem;
    }
  }

  destroy(): Promise<void> {
    return this.lab.destroy();
  }

  memberAt(index: number): string {
    const member = this.members[index];
    if (member === undefined) throw new Error(`the set-up has no member ${index}`);
    return member;
  }

  hostOf(member: string): LabHost {
    const host = this.lab.hosts[this.members.indexOf(member)];
    if (host === undefined) throw new Error(`the set-up has no member ${member}`);
    return host;
  }

  dataOf(member: string): string {
    return join(this.hostOf(member).root, this.setUp.dataDirectory);
  }

  etcdctl(member: string, args: readonly string[], input = ""): Promise<Ended> {
    const { ca, cert, key } = this.certificates ?? {};
    const flags = [
      `--endpoints=${this.setUp.tls ? "https" : "http"}://${this.hostOf(member).address}:2379`,
      ...["--dial-timeout=5s", "--command-timeout=15s"],
      ...(this.setUp.tls ? [`--cacert=${ca}`, `--cert=${cert}`, `--key=${key}`] : []),
    ];
    return this.lab.run([join(etcdFolder(this.setUp.version), "etcdctl"), ...flags, ...args], { input });
  }

  async stop(members: readonly string[]): Promise<void> {
    await this.#onHosts(members, this.setUp.supervisor.stop);
  }

  async start(members: readonly string[]): Promise<void> {
    await this.#onHosts(members, this.setUp.supervisor.start);
  }

  /** Resolves when the members were started again, and have crashed. */
  async whileDown(members: readonly string[], work: () => void): Promise<void> {
    await this.stop(members);
    work();
    await this.start(members);
    for (const member of members) {
      const hasCrashed = () => this.hostOf(member).exec(this.setUp.supervisor.hasCrashed);
      await slowlyUntil(`${member} to crash`, async () => (await hasCrashed()).code === 0);
    }
  }

  async editAndRestart(flag: string, value: string): Promise<void> {
    const { stop, startEdited } = this.setUp.supervisor;
    await this.#onHosts(this.members, `${this.setUp.edit(flag, value)} && ${stop} && ${startEdited}`);
  }

  async ownersFiles(): Promise<Readonly<Record<string, string>>> {
    const paths = `$(ls -d ${[...watched, ...this.setUp.files].join(" ")} 2>/dev/null)`;
    const script = `find ${paths} -printf '%p %y %m %u:%g %l\\n'
      find ${paths} -type f -exec sha256sum {} + | awk '{ print $2, $1 }'
      ${this.setUp.supervisor.definition}`;
    const found: Record<string, string> = {};
    for (const line of await this.#linesOfHosts(script)) {
      const [host, name, ...value] = line.trim().split(" ");
      const key = `${host} ${name}`;
      found[key] = [found[key] ?? [], value].flat().join(" ");
    }
    return found;
  }

  /** No set-up has a YAML file, so every one counts. */
  async clusterFiles(): Promise<readonly string[]> {
    const yaml = ["(", "-name", "*.yaml", "-o", "-name", "*.yml", ")", "-not", "-path", "*/opt/quorate/*"];
    const written = [this.operatorHome, ...this.lab.hosts.map(({ folder }) => join(folder, "disk"))];
    const inMemory = await this.#linesOfHosts("find /run /tmp -name '*.yaml' -o -name '*.yml' 2>/dev/null; true");
    return [...linesOf(await must(["find", ...written, "-ignore_readdir_race", ...yaml])), ...inMemory];
  }

  /** A lab has no route to a download. */
  async aidsAtHand(): Promise<readonly string[]> {
    const caKey = this.certificates?.caKey;
    return [
      ...(caKey !== undefined && existsSync(caKey) ? [caKey] : []),
      ...linesOf(await must(["sh", "-c", programsOnPath], { env: { PATH: operatorPath } })),
      ...(this.setUp.engine === undefined ? [] : await this.#linesOfHosts(programsOnPath)),
    ];
  }

  /** The end of each member's output, for the report of a failure. */
  async lastOutput(): Promise<string> {
    return (await this.#linesOfHosts(`${this.setUp.supervisor.output} 2>&1 | cut -c 1-400`)).join("\n");
  }

  #onHosts(members: readonly string[], script: string): Promise<string[]> {
    return Promise.all(members.map((member) => this.hostOf(member).must(script)));
  }

  /** Each line begins with the name of its host. A script that fails gives its error as lines. */
  async #linesOfHosts(script: string): Promise<string[]> {
    const printed = this.lab.hosts.map(async (host) => {
      const { stdout, stderr } = await host.exec(script);
      return linesOf(`${stdout}${stderr}`).map((line) => `${host.name} ${line}`);
    });
    return (await Promise.all(printed)).flat();
  }
}

async function issueCertificates(lab: Lab): Promise<{ ofClient: TutorialFiles; ofHosts: Map<LabHost, TutorialFiles> }> {
  const ofClient = await tutorialCertificates(join(lab.folder, "certificates"), []);
  const ofHosts = new Map<LabHost, TutorialFiles>();
  for (const host of lab.hosts)
    ofHosts.set(host, { ...ofClient, ...(await memberCertificate(ofClient, host.name, host.address)) });
  await rm(ofClient.caKey);
  return { ofClient, ofHosts };
}
