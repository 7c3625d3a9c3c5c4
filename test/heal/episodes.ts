/** Seeded episodes without a lasting failure. Each ends with a cluster that is whole. */
import { holderOf, takeLock } from "../../src/engine/apply/lock.ts";
import { restart } from "../../src/jobs/up/restart.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { names, type Dice } from "./dice.ts";
import { graceMs, type Site } from "./site.ts";

type Episode = (site: Site, dice: Dice) => Promise<void>;

async function whileIn(
  site: Site,
  sets: readonly Set<string>[],
  members: readonly string[],
  ms: number,
): Promise<void> {
  for (const set of sets) for (const name of members) set.add(name);
  await site.pass(ms);
  for (const set of sets) set.clear();
}

/** @param meanwhile takes the time for which the host is off */
async function rebooted(site: Site, name: string, meanwhile: () => Promise<void>): Promise<void> {
  site.world.machine(name).powerOff();
  await meanwhile();
  site.world.machine(name).powerOn();
}

const cutOff: Episode = (site, dice) => {
  const { withoutApi, withoutSsh } = site.faults;
  return whileIn(site, dice.pick([[withoutApi], [withoutApi, withoutSsh]]), dice.someMembers(), dice.long());
};

/** Its etcd stops too, for a while, so that the host looks dead. */
const sshDown: Episode = async (site, dice) => {
  const members = dice.someMembers();
  const { supervisor } = site.world.machine(members[0]!);
  for (const name of members) site.faults.withoutSsh.add(name);
  await site.pass(dice.between(0, graceMs));
  supervisor.die();
  await site.pass(dice.brief());
  supervisor.boot();
  await whileIn(site, [site.faults.withoutSsh], members, dice.between(0, graceMs / 2));
};

/** ssh may time out on such a host too. */
const slowDisk: Episode = (site, dice) => {
  const { slow, withoutSsh } = site.faults;
  return whileIn(site, dice.pick([[slow], [slow, withoutSsh]]), [dice.pick(names)], dice.long());
};

/** Twice in a row, possibly too fast for `quorate serve` to see it in between. Its disk may be mounted late. */
const reboot: Episode = async (site, dice) => {
  const name = dice.pick(names);
  const machine = site.world.machine(name);
  if (dice.between(0, 1) < 0.3) {
    machine.unmountData();
    await site.pass(dice.brief());
    machine.mountData();
    return machine.supervisor.boot();
  }
  await rebooted(site, name, () => site.pass(dice.brief()));
  await site.pass(dice.between(1_000, 8_000));
  await rebooted(site, name, () => site.pass(dice.brief()));
};

/** Of the whole host for a short time, or of its etcd for long. */
const pause: Episode = async (site, dice) => {
  const name = dice.pick(names);
  const { faults } = site;
  const isOfHost = dice.pick([true, false]);
  site.isolate(name);
  if (!isOfHost) faults.withoutSsh.delete(name);
  await site.pass(isOfHost ? dice.brief() : dice.long());
  faults.isolate(name, false);
};

const clockJump: Episode = (site, dice) =>
  rebooted(site, dice.pick(names), async () => {
    const offMs = dice.brief();
    const beforeMs = dice.between(0, offMs);
    await site.pass(beforeMs);
    site.jumpClock(dice.pick([1, 1, -1]) * dice.pick([35_000, 600_000, 86_400_000]));
    await site.pass(offMs - beforeMs);
  });

const flappingLink: Episode = async (site, dice) => {
  const name = dice.pick(names);
  for (let flaps = 0; flaps < 3; flaps += 1) {
    site.isolate(name);
    await site.pass(dice.brief());
    site.faults.isolate(name, false);
    await site.pass(dice.between(200, 4_000));
  }
};

/** By `quorate restart`; by hand; or with a run that holds the lock while one host is off for long. */
const roll: Episode = async (site, dice) => {
  const { world } = site;
  const way = dice.pick(["quorate", "by hand", "locked"]);
  const session = world.session();
  if (way === "quorate")
    await site.during(
      restart(worldContext(world.spec, session, { command: "operator" }), { members: names, checkHealth: false }),
    );
  for (const name of way === "by hand" ? names : []) {
    await rebooted(site, name, () => site.pass(dice.between(0, graceMs - 1_000)));
    await site.pass(2_000);
  }
  if (way === "locked") {
    const hosts = names.map((name) => session.host(name));
    await site.during(takeLock(hosts, holderOf("operator", "run", world.clock.now())));
    await rebooted(site, dice.pick(names), () => site.pass(dice.long()));
  }
  await session.close();
};

/** The active one ends in the middle of a reboot, or both go on. */
const twoServes: Episode = async (site, dice) => {
  const first = site.monitor;
  await site.serve(dice.pick([".serve", ".serve-2"]));
  await rebooted(site, dice.pick(names), async () => {
    const end = performance.now() + dice.brief();
    await site.pass(dice.between(0, graceMs / 4));
    if (dice.pick([true, false])) {
      await site.during(first.close());
      site.faults.lease = undefined;
    }
    await site.pass(Math.max(0, end - performance.now()));
  });
};

export const episodes: Readonly<Record<string, Episode>> = {
  "serve is cut off": cutOff,
  "ssh is down": sshDown,
  "a disk is slow": slowDisk,
  "a host reboots": reboot,
  "a member pauses": pause,
  "the clock jumps": clockJump,
  "a link flaps": flappingLink,
  "an operator rolls": roll,
  "two serve": twoServes,
};
