/** The changes of alarms, leases, users and roles during a workload. */
import type { Dice } from "../../cases/dice.ts";
import { AlarmType, prefixEnd, type CallOptions } from "../../etcd-client/client.ts";
import type { Clients } from "./clients.ts";
import type { Requests } from "./requests.ts";

export class Operator {
  readonly #clients: Clients;
  readonly #dice: Dice;
  readonly #requests: Requests;
  #alarms: { readonly member: bigint; readonly type: AlarmType }[] = [];

  constructor(clients: Clients, dice: Dice, requests: Requests) {
    this.#clients = clients;
    this.#dice = dice;
    this.#requests = requests;
  }

  /** The user "guest" never gets a role. */
  async addUsers(): Promise<void> {
    const { auth } = this.#clients.etcd;
    for (const user of ["root", "app", "other", "guest"]) await auth.userAdd(user, user);
    for (const name of ["root", "app", "other"]) {
      await auth.roleAdd(name);
      await auth.userGrantRole(name, name);
    }
    await auth.roleGrantPermission("app", "readwrite", "/app/a/", "/app/b/");
    await auth.roleGrantPermission("app", "readwrite", "/app/b/", prefixEnd("/app/b/"));
    await auth.roleGrantPermission("other", "readwrite", "/app/a/", prefixEnd("/app/a/"));
    await this.setAuthentication(true);
  }

  async setAuthentication(isEnabled: boolean): Promise<void> {
    const { etcd, causes } = this.#clients;
    const entry = await this.#nextEntry();
    await this.#clients.asRoot((call) => etcd.auth.userList(call));
    await this.#clients.asRoot((call) => (isEnabled ? etcd.auth.enable(call) : etcd.auth.disable(call)));
    causes.authentication = isEnabled ? (causes.authentication ?? entry) : undefined;
  }

  /** etcd refuses some of these changes, and some have no effect. */
  async changeRights(): Promise<void> {
    const dice = this.#dice;
    const { auth } = this.#clients.etcd;
    const user = dice.oneOf("app", "other", "other");
    const role = dice.oneOf("app", "other", "other");
    const prefix = dice.oneOf("/app/a/", "/app/b/");
    const kind = dice.oneOf("read", "write", "readwrite");
    const change = dice.oneOf<(call: CallOptions) => Promise<void>>(
      (call) => auth.userGrantRole(user, role, call),
      (call) => auth.userRevokeRole(user, role, call),
      (call) => auth.roleGrantPermission(role, kind, prefix, prefixEnd(prefix), call),
      (call) => auth.roleRevokePermission(role, prefix, prefixEnd(prefix), call),
      (call) => auth.userChangePassword(user, user, call),
      (call) => (dice.oneIn(2) ? auth.userDelete("other", call) : auth.userAdd("other", "other", call)),
      (call) => (dice.oneIn(2) ? auth.roleDelete("other", call) : auth.roleAdd("other", call)),
    );
    await this.#clients.as(dice.oneIn(8) ? "app" : "root", change);
  }

  async changeLeases(user: string): Promise<void> {
    const { etcd, causes } = this.#clients;
    const { leases } = this.#requests;
    const old = this.#dice.oneOf(...leases);
    if (this.#dice.oneIn(3)) {
      const entry = await this.#nextEntry();
      const answer = await this.#clients.as(user, (call) => etcd.lease.revoke(old, call));
      if (!(answer instanceof Error)) causes.revoked.set(old, entry);
      return;
    }
    const id = this.#dice.oneIn(4) ? old : leases.at(-1)! + 1n;
    if (id !== old) this.#requests.leases = [...leases.slice(-2), id];
    causes.revoked.delete(id);
    await this.#clients.as(user, (call) => etcd.lease.grant(3_600n, id, call));
  }

  async raiseAlarm(): Promise<void> {
    const { etcd, causes } = this.#clients;
    const member = this.#dice.oneOf(1n, 2n);
    const type = this.#dice.oneIn(5) ? AlarmType.CORRUPT : AlarmType.NOSPACE;
    causes.alarm ??= await this.#nextEntry();
    await this.#clients.asRoot((call) => etcd.maintenance.activateAlarm(member, type, call));
    this.#alarms.push({ member, type });
  }

  async disarm(most: number = Infinity): Promise<void> {
    const { etcd, causes } = this.#clients;
    for (const { member, type } of this.#alarms.splice(0, most))
      await this.#clients.asRoot((call) => etcd.maintenance.deactivateAlarm(member, type, call));
    if (this.#alarms.length === 0) causes.alarm = undefined;
  }

  async #nextEntry(): Promise<bigint> {
    return (await this.#clients.asRoot((call) => this.#clients.etcd.maintenance.status(call))).raftIndex + 1n;
  }
}
