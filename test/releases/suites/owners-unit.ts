/** The records that a killed repair leaves, from 5bd26f2 on, of a member in somebody else's unit. */
import { expect, it } from "vitest";
import { said } from "../../lab/operator.ts";
import { fix, ReleasedHost } from "../released-host.ts";
import type { Release } from "../releases.ts";

export function ownersUnitOf(release: Release): void {
  const host = new ReleasedHost(release);

  it("a recovery that was killed while the member was stopped is finished, and the unit stays the owner's", async () => {
    const unit = await host.shell("systemctl cat etcd");
    await host.damage();
    const killed = await host.released(fix, "remove-others");
    expect(killed.code, said(killed)).toBe(137);
    expect(await host.shell("find /var/lib/quorate -name recovery.json")).not.toBe("");
    await host.today.must(fix);
    expect(await host.kept()).toBe("yes\n");
    expect(await host.shell("systemctl cat etcd")).toBe(unit);
  });

  it("a restore that was killed after it replaced data is finished, and starts the unit that it had stopped", async () => {
    await host.shell(`printf '[Unit]\\nRequires=etcd.service\\n[Service]\\nExecStart=/bin/sleep infinity\\n' \\
  >/etc/systemd/system/client.service
systemctl daemon-reload; systemctl start client`);
    const backedUp = await host.released("backup --no-verify");
    expect(backedUp.code, said(backedUp)).toBe(0);
    await host.today.etcdctl("del kept");
    const killed = await host.released("restore latest --yes", "exchange-data");
    expect(killed.code, said(killed)).toBe(137);
    expect(await host.shell("systemctl is-active client; true")).not.toBe("active\n");
    await host.today.must("restore latest --yes");
    expect(await host.kept()).toBe("yes\n");
    expect(await host.shell("systemctl is-active client")).toBe("active\n");
  });
}
