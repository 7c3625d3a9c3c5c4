/** A host with one member in a unit that somebody wrote by hand, and with today's build. */
import { createLab, tutorialHosts, type Lab } from "../lab/lab.ts";
import { OnTheHost, shred } from "../lab/on-the-host.ts";

export const fix = "doctor --sample 0.5 --fix --yes --name etcd";

/** The cluster file that `doctor --fix` of 1b0bec2 keeps. */
export const keptFile = "/root/.local/state/quorate/here/etcd-solo/cluster.yaml";

/** What the owner and quorate have on the host, below its root directory. */
export const unitPaths = [
  "opt/etcd etc/etcd var/lib/quorate root/.local/state/quorate srv/solo*",
  "etc/systemd/system/etcd.service* etc/systemd/system/client.service etc/systemd/system.control",
].join(" ");

export class UnitHost {
  readonly lab: Lab;
  readonly today: OnTheHost;

  private constructor(lab: Lab, today: OnTheHost) {
    this.lab = lab;
    this.today = today;
  }

  static async create(): Promise<UnitHost> {
    const lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
    const host = new UnitHost(lab, await OnTheHost.of(lab.host("etcd-host0")));
    await host.shell("useradd --system store");
    return host;
  }

  shell(script: string): Promise<string> {
    return this.today.host.must(script);
  }

  /** Leaves no unit, data, log or record. */
  async clear(): Promise<void> {
    await this.shell(`systemctl stop client; systemctl disable --now etcd; systemctl reset-failed
journalctl --rotate --vacuum-size=1; cd / && rm -rf ${unitPaths}; systemctl daemon-reload`);
  }

  async damage(): Promise<void> {
    await this.shell(`systemctl stop etcd; ${shred("/srv/solo")}; systemctl start etcd; true`);
  }

  async kept(): Promise<string> {
    return (await this.today.etcdctl("get kept --print-value-only")).stdout;
  }
}
