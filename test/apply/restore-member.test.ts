/** A member that fails after its restart gets its earlier settings back, or the error says why not. */
import { describe, expect, it } from "vitest";
import type { HostStageContext } from "../../src/engine/apply/stage-context.ts";
import { putBack } from "../../src/engine/apply/restore-member.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import type { MemberFacts } from "../../src/engine/observe/facts.ts";
import type { RestartMember } from "../../src/engine/steps/restart-member.ts";
import { otherwise, type Otherwise } from "../plan/world-of.ts";
import { stubs, type Lookup } from "./stub-watcher.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const url = "https://10.64.3.8:2380";
const unit = (config: string, listens = url): string =>
  `[Service]\nEnvironment=QUORATE_CONFIG=${config}\nExecStart=etcd --listen-peer-urls=${listens} x`;
const step: RestartMember = {
  ...{
    kind: "restart-member",
    member: "b",
    unit: "etcd",
    config: "new",
    version: "3.5.30",
    why: "new settings",
  },
  ...{ downtime: false, file: { path: "/unit", text: unit("new"), mode: "0644", owner: "root", group: "root" } },
  before: { config: "old", version: "3.5.30", listedPeerUrl: url, kept: "/kept" },
};
const before = step.before as NonNullable<RestartMember["before"]>;
const kept = (text: string | undefined): Lookup["hosts"] => ({ b: { reach: "reachable", texts: { "/kept": text } } });
const foreign = "[Service]\nExecStart=etcd --listen-peer-urls=https://0.0.0.0:2380";
const failure = new QuorateError("E_NOT_CONNECTED", "it failed");

async function reported(
  { of = {}, ...change }: Partial<Lookup> & { step?: object; of?: NonNullable<Otherwise["of"]> },
  error: unknown = failure,
): Promise<string> {
  const { facts } = otherwise({
    members: "level (leads); level; level",
    of: { ...of, b: { listedPeerUrl: url, ...of["b"] } },
  });
  const stage = stubs({ facts: () => facts, hosts: kept(unit("old")), ...change });
  const context = {
    ...stage,
    emit: () => undefined,
    spec: sampleSpec(),
    replaced: new Map(),
  } as unknown as HostStageContext;
  const one = { id: "1", step: { ...step, ...change.step }, since: 0 } as never;
  return ((await putBack(one, error, context)) as Error).message.replace("it failed. ", "");
}

const restored = "b was restored to its earlier settings, and is healthy again";
const left = "b was not restored to its earlier settings: ";
const newer = { version: "3.6.16" };
const runs = (version: string, more: Partial<MemberFacts> = {}): Partial<MemberFacts> => ({ version, ...more });
const last = `${left}no other member runs etcd 3.5 any more, so the cluster may refuse that version`;

describe("a member that fails after its restart", () => {
  it.each<[string, Parameters<typeof reported>[0], string]>([
    ["gets its earlier settings back", {}, restored],
    [
      "keeps the new settings after a change that cannot be reverted",
      { step: { before: undefined } },
      `${left}this change cannot be reverted`,
    ],
    [
      "keeps the new settings when its host is unreachable",
      { hosts: { b: { reach: "unreachable" } } },
      `${left}its host cannot be reached`,
    ],
    [
      "keeps the new settings when its unit was not saved",
      { hosts: kept(undefined) },
      `${left}its earlier unit file is no longer available`,
    ],
    [
      "keeps the new settings when it was adopted and its unit was not saved",
      { hosts: kept(undefined), step: { before: { ...before, adoptedUnit: digestOf(foreign) } } },
      `${left}its earlier unit file is no longer available`,
    ],
    [
      "keeps the new settings when the saved unit is older",
      { hosts: kept(unit("older")) },
      `${left}its earlier unit file is no longer available`,
    ],
    [
      "keeps the new settings when it listened at another address",
      { hosts: kept(unit("old", "https://10.64.3.9:2380")) },
      `${left}its address has changed`,
    ],
    [
      "keeps the new settings when the member list has another address",
      { of: { b: { listedPeerUrl: "https://x" } } },
      `${left}its address has changed`,
    ],
    [
      "gets its earlier settings back when it was adopted and listened on every address",
      {
        hosts: kept(foreign),
        step: { before: { ...before, adoptedUnit: digestOf(foreign) } },
      },
      restored,
    ],
    [
      "gets its earlier settings back when it was adopted with the unit of a package",
      { hosts: kept(undefined), step: { before: { ...before, adoptedUnit: "absent" } } },
      restored,
    ],
    [
      "gets its earlier settings back when the minor version is the same",
      { of: { a: runs("3.6.16"), c: runs("3.6.16") } },
      restored,
    ],
    [
      "gets its earlier settings back after an upgrade while another member runs the old minor version",
      { step: newer, of: { a: runs("3.5.30"), b: runs("3.6.16"), c: runs("3.6.16") } },
      restored,
    ],
    [
      "keeps the new settings after an upgrade when it was the last member",
      { step: newer, of: { a: runs("3.6.16"), b: runs("3.5.30"), c: runs("3.6.16") } },
      last,
    ],
    [
      "keeps the new settings after an upgrade when only a learner runs the old minor version",
      { step: newer, of: { a: runs("3.6.16"), c: runs("3.5.30", { learner: true }) } },
      last,
    ],
    [
      "keeps the new settings after an upgrade when the version of another member is unknown",
      { step: newer, of: { a: runs("3.6.16"), c: runs("") } },
      last,
    ],
    [
      "keeps the new settings when its host refuses the change",
      { refusal: new QuorateError("E_REFUSED", "no") },
      "b could not be restored to its earlier settings: no",
    ],
    [
      "is reported as unhealthy when it cannot connect with its earlier settings either",
      { of: { b: { connected: "no" } } },
      "b was restored to its earlier settings, and is not healthy 30 s later",
    ],
  ])("%s", async (_, change, expected) => {
    expect(await reported(change)).toBe(expected);
  });

  it("is not restored when that would not help, or when quorate has a bug", async () => {
    expect(await reported({ step: { kind: "start-member" } })).toBe("it failed");
    expect(await reported({}, new QuorateError("E_NO_QUORUM", "lost"))).toBe("lost");
    expect(await reported({}, new TypeError("a bug"))).toBe("a bug");
    await expect(reported({ refusal: new TypeError("a bug") })).rejects.toThrow("a bug");
  });
});
