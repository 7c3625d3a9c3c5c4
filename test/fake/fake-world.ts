/**
 * Machines, their etcd processes, and operators with their records, all in memory. Each run of quorate is a session.
 * Killing a session releases its locks and stops it at its next call.
 */
// quorate loads its judges at their first use, and the fake clock would run on while their files are read.
import "../../src/engine/diagnosis/verdict/causes.ts";
import "../../src/engine/diagnosis/verdict/judge-cluster.ts";
import { invariant } from "../../src/base/errors/errors.ts";
import { withPlaces } from "../../src/cluster-file/former-members.ts";
import { plainListeners } from "../../src/cluster-file/plaintext.ts";
import { everyPlace, type MemberSpec, type Spec } from "../../src/cluster-file/spec.ts";
import { withOrWithoutTls } from "../../src/adapters/etcd/with-or-without-tls.ts";
import type { World } from "../../src/world/world.ts";
import { FakeAuthority } from "./fake-authority.ts";
import { fakeCluster } from "./fake-cluster.ts";
import { FakeClock } from "./fake-clock.ts";
import { FakeEtcd } from "./fake-etcd.ts";
import { streamLogOf } from "./fake-streams.ts";
import { FakeHost } from "./fake-host.ts";
import { FakeLedger } from "./fake-ledger.ts";
import { destinationOf, FakeMachine } from "./fake-machine.ts";
import { FakePasswords } from "./fake-passwords.ts";
import { FakeRelease } from "./fake-release.ts";
import { Killed } from "./killed.ts";

export interface FakeOperator {
  readonly ledger: FakeLedger;
  readonly authority: FakeAuthority;
  readonly release: FakeRelease;
  /** Passwords of etcd users; created at first use. */
  passwords?: FakePasswords;
}

export const fakeOperator = (name = "ours"): FakeOperator => ({
  ledger: new FakeLedger(),
  authority: new FakeAuthority(name),
  release: new FakeRelease(),
});

export interface FakeSession extends World {
  /** Simulates SIGKILL: the session does nothing more, and the hosts release its locks. */
  kill(): void;
}

export class FakeWorld {
  readonly spec: Spec;
  readonly clock = new FakeClock();
  /** Milliseconds by which the system clock of the operator's machine was changed. */
  clockJump = 0;
  readonly #machines: FakeMachine[] = [];
  readonly etcd = new FakeEtcd(this.#machines, this.clock);
  /** The default operator. */
  readonly operator: FakeOperator;

  constructor(spec: Spec, operator = fakeOperator()) {
    this.spec = spec;
    this.operator = operator;
    this.add(spec);
  }

  get machines(): readonly FakeMachine[] {
    return this.#machines;
  }

  /** Adds machines for members of a spec whose hosts do not exist yet. */
  add(spec: Spec): void {
    for (const member of spec.members) {
      if (this.#at(destinationOf(member)) !== undefined) continue;
      const machine = new FakeMachine(spec, member, () => this.clock.now());
      this.#machines.push(machine);
      this.etcd.wire(machine);
    }
  }

  /** The machine by the first name of its member. */
  readonly machine = (name: string): FakeMachine => {
    const machine = this.#machines.find((candidate) => candidate.name === name);
    invariant(machine !== undefined, `no fake machine is called ${name}`);
    return machine;
  };

  #at(destination: string): FakeMachine | undefined {
    return this.#machines.find((machine) => [machine.destination, ...machine.aliases].includes(destination));
  }

  /** The machine that ssh reaches; a machine without power when there is none. */
  #homeOf(spec: Spec, member: MemberSpec): FakeMachine {
    const home = this.#at(destinationOf(member));
    if (home !== undefined) return home;
    const nowhere = new FakeMachine(spec, member, () => this.clock.now());
    nowhere.powered = false;
    return nowhere;
  }

  /** @param spec the current cluster file of the operator */
  session(operator: FakeOperator = this.operator, spec: Spec = this.spec): FakeSession {
    let killed = false;
    const alive = (): void => {
      if (killed) throw new Killed();
    };
    operator.ledger.clock = this.clock;
    operator.authority.serve(spec);
    const members = everyPlace(withPlaces(spec, operator.ledger.known, operator.ledger.used));
    const hosts = new Map<string, FakeHost>();
    const open = (name: string): FakeHost => {
      const member = members.find((candidate) => candidate.name === name);
      invariant(member !== undefined, `not a member: ${name}`);
      const machine = this.#homeOf(spec, member);
      const ready = (): boolean =>
        machine.supervisor.process !== undefined && this.etcd.serves(machine.supervisor.process);
      const streamLog = (): string[] => streamLogOf(this.etcd, machine.supervisor.process);
      const host = hosts.get(name) ?? new FakeHost({ name, machine, clock: this.clock, ready, streamLog, alive });
      hosts.set(name, host);
      return host;
    };
    const releaseAll = (): void => {
      for (const host of hosts.values()) host.releaseLock();
    };
    const authority = whileAlive(operator.authority, alive);
    return {
      host: open,
      cluster: withOrWithoutTls(
        fakeCluster({ etcd: this.etcd, authority, now: () => this.clock.now(), alive }),
        plainListeners(spec, operator.ledger.known),
      ),
      authority,
      release: whileAlive(operator.release, alive),
      ledger: whileAlive(operator.ledger, alive),
      backups: () => Promise.reject(new Error("the fake world has no vaults")),
      scratchEtcd: () => Promise.reject(new Error("the fake world starts no real etcd")),
      passwords: whileAlive((operator.passwords ??= new FakePasswords()), alive),
      clock: {
        now: () => this.clock.now() + this.clockJump,
        elapsed: () => this.clock.elapsed(),
        sleep: async (milliseconds, signal) => {
          await this.clock.sleep(milliseconds, signal);
          alive();
        },
      },
      close: async () => releaseAll(),
      kill() {
        killed = true;
        releaseAll();
      },
    };
  }
}

/** The same object, but its methods fail after the session was killed. */
function whileAlive<T extends object>(target: T, alive: () => void): T {
  return new Proxy(target, {
    get(object, key) {
      const value: unknown = Reflect.get(object, key, object);
      if (typeof value !== "function") return value;
      return (...parameters: unknown[]): unknown => {
        alive();
        return Reflect.apply(value, object, parameters) as unknown;
      };
    },
  });
}
