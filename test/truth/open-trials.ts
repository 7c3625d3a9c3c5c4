/**
 * Finds each case its cluster. As root, that is an isolated copy of a prepared one. Otherwise each case builds its own
 * on free ports. A case with healing has a lab.
 */
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { mainOf } from "../cases/build.ts";
import { inDirectory, Isolation, namespaces } from "../cases/isolation.ts";
import type { Runner, Subject, Verdict } from "../cases/kind.ts";
import prepareLabs from "../lab/before-all.ts";
import { freePorts } from "../support/free-ports.ts";
import { dropsTraffic, type TruthCase } from "./case.ts";
import { tryOnHosts } from "./hosts/trial.ts";
import { rules } from "./rules.ts";
import { portsPerSite } from "./site.ts";
import type { Judgement } from "./trial.ts";
import type { Order } from "./worker.ts";

export function verdictOf({ outcome, breaches, summary }: Judgement): Verdict {
  const acts = [summary];
  if (outcome === "unstable") return { outcome: "skipped", complaint: "the cluster kept changing", acts };
  if (outcome === "passed" && breaches.length === 0) return { outcome, acts };
  const complaint = breaches.map(({ rule, what }) => `rule ${rule}: ${what}`).join("; ");
  const labels = [...new Set(breaches.map(({ rule }) => `rule ${rule}, ${rules[rule]}`))];
  return { outcome: "failed", complaint, acts, labels };
}

const worksIsolated = (...command: string[]): boolean => spawnSync("unshare", [...namespaces, ...command]).status === 0;

export function openTrials({ build }: Subject): Runner<TruthCase> {
  const isIsolated = worksIsolated("ip", "link", "set", "lo", "up");
  const canDrop = isIsolated && worksIsolated("nft", "list", "ruleset");
  const [isolation, main] = [new Isolation(), mainOf(build)];
  let labs: Promise<void> | undefined;

  function lacks(one: TruthCase): string | undefined {
    if (one.act.verb === "repair" && !isIsolated) return "starting etcd on a copy needs root, unshare and ip";
    return dropsTraffic(one) && !canDrop ? "dropping traffic needs root, unshare, ip and nft" : undefined;
  }

  async function inWorker(folder: string, order: Omit<Order, "place">): Promise<string> {
    const ports = isIsolated
      ? Array.from({ length: portsPerSite }, (_, index) => 20_000 + index)
      : await freePorts(portsPerSite);
    const place = { folder: isIsolated ? isolation.seenAt : folder, main, ports, isIsolated };
    const args = [join(import.meta.dirname, "worker.ts"), JSON.stringify({ ...order, place })];
    return await isolation.runNode(args, isIsolated ? folder : undefined);
  }

  async function judge(one: TruthCase, folder: string): Promise<Judgement> {
    const { act, version, size, snapshotCount, isSecured } = one;
    if (one.heals === true && act.verb === "repair") {
      await (labs ??= prepareLabs());
      return await isolation.onIdlestCore((core) => tryOnHosts(one, act, { folder, main, core }));
    }
    const name = `${version}-${size}-${snapshotCount ?? 0}-${isSecured === true}`;
    const layout = { version, size, snapshotCount, isSecured };
    if (isIsolated) await isolation.copyPrepared(name, folder, (draft) => inWorker(draft, { layout, prepares: true }));
    return JSON.parse(await inWorker(folder, { layout: one, prepares: !isIsolated, case: one })) as Judgement;
  }

  return {
    async run(one, { transcript }) {
      const complaint = lacks(one);
      if (complaint !== undefined) return { outcome: "skipped", complaint, acts: [] };
      return await inDirectory(transcript, async (folder) => verdictOf(await judge(one, folder)));
    },
    close: () => isolation.close(),
  };
}
