/** The driver for members on three hosts, under units or an engine that their owner has set up. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "vitest";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import type { Ended } from "../../support/ended.ts";
import { untilServing } from "../etcdctl.ts";
import type { Driver, Terminal, WithSettings, WithStop } from "../place.ts";
import { onHost, operatorPath, overSsh } from "./terminals.ts";
import { memberCertificate, tutorialCertificates, type TutorialFiles } from "../../lab/by-hand.ts";
import { must, type ExecuteOptions } from "../../lab/execute.ts";
import type { LabHost } from "../../lab/host.ts";
import { createLab, type Lab } from "../../lab/lab.ts";
import { slowlyUntil } from "./containers.ts";
import type { SetUp } from "../../lab/set-ups/set-up.ts";

/** Units and drop-ins below /run take effect as those below /etc do. */
const watched = ["/etc", "/run/systemd/system", "/run/systemd/system.control"];

/** Prints etcd's programs on the PATH. A script of that name is no copy of etcd. */
const programsOnPath = `for name in etcd etcdctl etcdutl; do
  if path=$(command -v $name) && [ "$(head -c 2 "$path")" != '#!' ]; then echo "$path"; fi
done`;

const linesOf = (text: string): string[] => text.split("\n").filter(Boolean);

export class Units implements Driver, WithStop, WithSettings {
  /** `--ssh` for each host. */
  readonly words: readonly string[];
  readonly members: readonly string[];
  /** The operator's home and working directory, which is empty at first. */
  readonly operatorHome: string;
  readonly lab: Lab;
  readonly setUp: SetUp;
  private readonly certificates: TutorialFiles | undefined;
  readonly #terminal: Terminal;

  /** @param certificates those of etcdctl, if the set-up has TLS */
  private constructor(lab: Lab, setUp: SetUp, certificates: TutorialFiles | undefined) {
    this.lab = lab;
    this.setUp = setUp;
    this.certificates = certificates;
    this.members = setUp.members;
    this.operatorHome = join(lab.folder, "home");
    this.#terminal = overSsh(lab, this.operatorHome);
    this.words = this.#terminal.words;
  }

  /** Resolves when all members serve. The CA's key is deleted before they are installed. */
  static async of(setUp: SetUp): Promise<Units> {
    const lab = await createLab({ containers: setUp.engine !== undefined });
    try {
      const issued = setUp.tls ? await issueCertificates(lab) : undefined;
      const cluster = new Units(lab, setUp, issued?.ofClient);
      await mkdir(cluster.operatorHome);
      // An attempt to download fails at once, and on the host itself.
      for (const { root } of lab.hosts) await writeFile(join(root, "etc/resolv.conf"), "nameserver 127.0.0.1\n");
      await setUp.build(lab, (host) => {
        const files = issued?.ofHosts.get(host);
        if (files === undefined) throw new Error("a set-up without TLS has no certificates");
        return files;
      });
      await untilServing(cluster);
      expect(await cluster.#programsAtHand(), "what quorate must do without").toEqual([]);
      return cluster;
    } catch (problem) {
      await lab.destroy();
      throw problem;
    }
  }

  remove(): Promise<void> {
    return this.lab.destroy();
  }

  /** On the operator's machine, without a cluster file or a source of etcd. */
  quorate(args: readonly string[], options?: ExecuteOptions): Promise<Ended> {
    return this.#terminal.quorate(args, options);
  }

  /** Root's terminal on the member's host, which has only the etcd of the set-up. */
  terminalOn(member: string): Promise<Terminal> {
    return onHost(this.hostOf(member));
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

  /** The owner's files and definitions, and every file that could be a cluster file. */
  async objects(): Promise<readonly string[]> {
    const paths = `$(ls -d ${[...watched, ...this.setUp.files].join(" ")} 2>/dev/null)`;
    const script = `find ${paths} -printf '%p %y %m %u:%g %l\\n'
      find ${paths} -type f -exec sha256sum {} + | awk '{ print $2, $1 }'
      ${this.setUp.supervisor.definition}`;
    return [...(await this.#linesOfHosts(script)), ...(await this.#clusterFiles())].sort();
  }

  /** No set-up has a YAML file, so every one counts. */
  async #clusterFiles(): Promise<readonly string[]> {
    const yaml = ["(", "-name", "*.yaml", "-o", "-name", "*.yml", ")", "-not", "-path", "*/opt/quorate/*"];
    const written = [this.operatorHome, ...this.lab.hosts.map(({ folder }) => join(folder, "disk"))];
    const inMemory = await this.#linesOfHosts("find /run /tmp -name '*.yaml' -o -name '*.yml' 2>/dev/null; true");
    return [...linesOf(await must(["find", ...written, "-ignore_readdir_race", ...yaml])), ...inMemory];
  }

  /** Copies of etcd that quorate could find beside the members' own. A lab has no route to a download. */
  async #programsAtHand(): Promise<readonly string[]> {
    return [
      ...linesOf(await must(["sh", "-c", programsOnPath], { env: { PATH: operatorPath } })),
      ...(this.setUp.engine === undefined ? [] : await this.#linesOfHosts(programsOnPath)),
    ];
  }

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
