import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import { withFindings } from "../observe/facts.ts";
import type { StepBase, StepKind } from "./step.ts";
import type { HostAction } from "../../adapters/host/host.ts";

/** Check that a member's data has no keys of the v2 API, with which etcd 3.6 would not start. */
export interface CheckV2Store extends StepBase<"check-v2-store">, Omit<Search, "do" | "answer"> {
  /** The release that the member runs. */
  readonly version: string;
}

type Search = Extract<HostAction, { do: "check-v2-store" }>;

/** The first release whose etcdutl can check the v2 store. */
const since = "3.5.18";

export const checkV2Store: StepKind<CheckV2Store> = {
  kind: "check-v2-store",
  risk: "none",
  actsOn: "host",
  timeoutMs: 60_000,
  guardTimeoutMs: 0,
  title: () => "check its data for keys of the v2 API, with which 3.6 does not start",
  guard(step) {
    if (compareVersions(step.version, since) >= 0) return undefined;
    const message = `etcdutl ${step.version} cannot check the v2 store of ${step.member}; ${since} and later can`;
    return { code: "E_V2_CONTENT", message };
  },
  effect: (step, now) =>
    withFindings(now, { withoutV2: [...new Set([...(now.found?.withoutV2 ?? []), step.member])].sort() }),
  async run({ member, etcdutl, data, wal, state }, { world }) {
    let said = "";
    await world
      .host(member)
      .act([{ do: "check-v2-store", etcdutl, data, wal, state, answer: (text) => (said = text) }]);
    if (said === "clean") return;
    if (said === "missing")
      throw new QuorateError("E_V2_CONTENT", `${etcdutl} is missing on ${member}, so its v2 store cannot be checked`, {
        where: member,
        remedies: [byHand`give a release that has etcdutl`, again],
      });
    throw new QuorateError("E_V2_CONTENT", `etcd 3.6 would not start on the data of ${member} in ${data}`, {
      where: member,
      found: said,
    });
  },
};
