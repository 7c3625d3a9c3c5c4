import { spawn } from "node:child_process";
import { openSync, closeSync } from "node:fs";
import { chmod, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { makeControlGroup, machineRunsSystemd, removeControlGroup } from "./cgroup.ts";
import { execute, must, until, type Timed, type ExecuteOptions } from "./execute.ts";
import { ipv6Of, namespaceOf } from "./network.ts";
import { killHost } from "./process.ts";
import { childrenOf, isProcess } from "../support/processes.ts";

/** One Linux host of a lab: systemd as PID 1, sshd, its own network and its own disk, which survives reboots. */
export class LabHost {
  /** The host's root folder on this machine, which is also usable while the host is down. */
  readonly root: string;
  readonly ipv6: string;
  /** The layers below the host's disk. */
  rootfs = "";
  private nspawn: number | undefined;
  private readonly machine: string;
  readonly lab: string;
  readonly name: string;
  readonly address: string;
  /** Holds the host's disk, console log and pid. */
  readonly folder: string;

  constructor(lab: string, name: string, address: string, folder: string) {
    this.lab = lab;
    this.name = name;
    this.address = address;
    this.folder = folder;
    this.root = join(folder, "root");
    this.ipv6 = ipv6Of(address);
    this.machine = namespaceOf(lab, name);
  }

  /** Put a fresh disk over the shared root file system and give the host its identity and keys. */
  async makeDisk(rootfs: string, identity: { authorizedKey: string; hosts: string }): Promise<void> {
    this.rootfs = rootfs;
    await this.mountDisk();
    await writeFile(join(this.root, "etc/machine-id"), `${randomUUID().replaceAll("-", "")}\n`);
    await writeFile(join(this.root, "etc/hostname"), `${this.name}\n`);
    await writeFile(join(this.root, "etc/hosts"), identity.hosts);
    await must([
      "ssh-keygen",
      "-q",
      "-t",
      "ed25519",
      "-N",
      "",
      "-C",
      this.name,
      "-f",
      join(this.root, "etc/ssh/ssh_host_ed25519_key"),
    ]);
    for (const [home, user] of [
      ["root", "root"],
      ["home/ops", "ops"],
      ["home/opspw", "opspw"],
    ] as const) {
      const ssh = join(this.root, home, ".ssh");
      await mkdir(ssh, { recursive: true, mode: 0o700 });
      await writeFile(join(ssh, "authorized_keys"), identity.authorizedKey);
      await chmod(join(ssh, "authorized_keys"), 0o600);
      await must(["chroot", this.root, "chown", "-R", `${user}:${user}`, `/${home}/.ssh`]);
    }
  }

  private async mountDisk(): Promise<void> {
    const [upper, work] = [join(this.folder, "disk"), join(this.folder, "work")];
    for (const folder of [upper, work, this.root]) await mkdir(folder, { recursive: true });
    const layers = `lowerdir=${this.rootfs},upperdir=${upper},workdir=${work}`;
    await must(["mount", "-t", "overlay", "overlay", "-o", layers, this.root]);
  }

  /** Keep a copy of the disk for `resetDisk`. The host must be off. */
  async keepDisk(): Promise<void> {
    await must(["cp", "--archive", join(this.folder, "disk"), join(this.folder, "kept")], { timeout: 600_000 });
  }

  /** Replace the disk with a copy of the kept one. The host must be off. @param without paths that are left out */
  async resetDisk(without: readonly string[] = []): Promise<void> {
    const [disk, kept, linked] = [join(this.folder, "disk"), join(this.folder, "kept"), join(this.folder, "linked")];
    await must(["umount", "--lazy", this.root]);
    await must(["rm", "-rf", disk, linked, join(this.folder, "work")]);
    // Links cost nothing, so what is left out is never copied.
    await must(["cp", "--archive", "--link", kept, linked]);
    for (const path of without) await rm(join(linked, path), { recursive: true });
    await must(["cp", "--archive", linked, disk], { timeout: 600_000 });
    await this.mountDisk();
  }

  /** The host's public key in the format of known_hosts: type and key. */
  async publicKey(): Promise<string> {
    const line = await readFile(join(this.root, "etc/ssh/ssh_host_ed25519_key.pub"), "utf8");
    return line.split(" ").slice(0, 2).join(" ");
  }

  /** True while the host has power. */
  get isUp(): boolean {
    return this.nspawn !== undefined && isProcess(this.nspawn, `--machine=${this.machine}`);
  }

  /** The PID of the host's systemd on this machine. @throws Error while the host is down. */
  get init(): number {
    const init = this.nspawn === undefined ? undefined : childrenOf(this.nspawn)[0];
    if (init === undefined) throw new Error(`host ${this.name} is down`);
    return init;
  }

  /**
   * Switch the host on and wait until its systemd has started everything and sshd answers.
   * @param awaitsUnits false: only sshd is awaited, since an etcd without a quorum never finishes its start
   */
  async boot({ awaitsUnits = true } = {}): Promise<void> {
    if (this.isUp) return;
    // Groups of the last boot would delay kubelet by a minute.
    await removeControlGroup(this.machine);
    const groups = await makeControlGroup(this.machine);
    const console = openSync(join(this.folder, "console.log"), "a");
    const nspawn = [
      "systemd-nspawn", "--quiet", "--register=no", ...(machineRunsSystemd() ? [] : ["--keep-unit"]),
      "--kill-signal=SIGRTMIN+3", "--capability=CAP_NET_ADMIN", "--system-call-filter=@keyring", "--resolv-conf=off", "--timezone=off", "--link-journal=no",
      `--directory=${this.root}`, `--network-namespace-path=/run/netns/${this.machine}`, `--hostname=${this.name}`,
      `--machine=${this.machine}`, "--boot",
    ]; // prettier-ignore
    const enter = 'while [ "$1" != -- ]; do echo $$ > "$1/cgroup.procs"; shift; done; shift; exec "$@"';
    const child = spawn("sh", ["-c", enter, "sh", ...groups, "--", ...nspawn], {
      detached: true,
      stdio: ["ignore", console, console],
    });
    closeSync(console);
    if (child.pid === undefined) throw new Error("systemd-nspawn could not be started");
    child.unref();
    await writeFile(join(this.folder, "pid"), String(child.pid));
    this.nspawn = child.pid;
    await this.untilRunning(awaitsUnits);
  }

  /** Run a shell script on the host as root, not over the network: works while the host is cut off. */
  async exec(script: string, options: ExecuteOptions = {}): Promise<Timed> {
    const enter = [
      "nsenter",
      `--target=${this.init}`,
      "--mount",
      "--uts",
      "--ipc",
      "--net",
      "--pid",
      "--root",
      "--wd",
      "--",
    ];
    const clean = ["env", "-i", "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL=C.UTF-8"];
    return await execute([...enter, ...clean, "sh", "-c", script], options);
  }

  /** Like exec, for what must succeed. @returns standard output. @throws Error with everything that it printed. */
  async must(script: string, options: ExecuteOptions = {}): Promise<string> {
    const ended = await this.exec(script, options);
    if (ended.code !== 0)
      throw new Error(`on ${this.name}: ${script}\nended with ${ended.code}\n${ended.stdout}${ended.stderr}`);
    return ended.stdout;
  }

  /** An orderly reboot from inside; resolves when the host is up again. */
  async reboot(): Promise<void> {
    await this.exec("systemctl reboot");
    await until(`${this.name} to go down`, 120_000, () => !this.isUp);
    await this.boot();
  }

  /** Power off at once. Data that processes have written is kept, because the page cache is this machine's. */
  async powerLoss(): Promise<void> {
    if (this.nspawn !== undefined) await killHost(this.nspawn, `--machine=${this.machine}`);
    this.nspawn = undefined;
  }

  private async untilRunning(awaitsUnits: boolean): Promise<void> {
    const ready = `${awaitsUnits ? "systemctl is-system-running --wait >/dev/null; " : ""}exec 3<>/dev/tcp/127.0.0.1/22`;
    try {
      await until(`${this.name} to boot`, 60_000, async () => {
        if (!this.isUp) throw new Error("systemd-nspawn ended");
        return (await this.exec(`bash -c '${ready}'`).catch(() => ({ code: 1 }))).code === 0;
      });
    } catch (problem) {
      const console = await readFile(join(this.folder, "console.log"), "utf8");
      throw new Error(`host ${this.name} did not boot; its console ends with\n${console.slice(-2000)}`, {
        cause: problem,
      });
    }
  }
}
