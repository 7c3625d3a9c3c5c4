/** One case on the lab's hosts: disturbs a new cluster, lets it heal, runs the repair, and judges each of these. */
import { setTimeout as sleep } from "node:timers/promises";
import { describeCase, type Repair, type TruthCase } from "../case.ts";
import { disturbAll } from "../disturb.ts";
import { judgeLoss, judgeUnasked } from "../loss.ts";
import { prepare } from "../prepare.ts";
import type { Breach } from "../rules.ts";
import type { Judgement } from "../trial.ts";
import { disturbHosts } from "./disturb.ts";
import { letHeal } from "./healing.ts";
import { HostsSite, type Setting } from "./site.ts";

/** For a returning member to call its peers. */
const returnMs = 3_000;

export async function tryOnHosts(one: TruthCase, repair: Repair, setting: Setting): Promise<Judgement> {
  const site = await HostsSite.boot(setting, one);
  try {
    site.note(describeCase(one));
    await prepare(site);
    await disturbAll(site, one.disturbances, (primitive) => disturbHosts(site, primitive));
    const everyHost = [...site.members, site.spare];
    const breaches = await judgeHealing(site, everyHost);
    // The member that the case names may have been replaced.
    const member = (await site.runs(site.spare)) ? site.spare : repair.member;
    breaches.push(...(await judgeLoss(site, { ...repair, member }, everyHost)));
    return { outcome: breaches.length > 0 ? "broken" : "passed", breaches, summary: site.calls.join(", ") };
  } finally {
    await site.lab.destroy();
  }
}

/** Dead hosts return afterwards, and healing has another turn. */
async function judgeHealing(site: HostsSite, everyHost: readonly number[]): Promise<Breach[]> {
  const breaches = await judgeUnasked(site, everyHost, () => letHeal(site));
  const dead = site.members.filter((member) => !site.hasPower(member));
  if (dead.length > 0) {
    await Promise.all(dead.map((member) => site.host(member).boot({ awaitsUnits: false })));
    await sleep(returnMs);
    const wasReplaced = await site.runs(site.spare);
    breaches.push(...(await judgeUnasked(site, everyHost, () => letHeal(site, wasReplaced))));
  }
  return breaches.map(({ rule, what }) => ({ rule, what: `by healing, ${what}` }));
}
