/** A member of kubeadm that lists only itself may have founded an empty cluster, so it is no source of a backup. */
import { expect, test } from "vitest";
import { demandNotLone, OnlyLoneMember, possibleSources } from "../../src/data/backup/source-identity.ts";
import type { Answers, Source } from "../../src/data/backup/source.ts";
import { lastResorts } from "../../src/jobs/backup/choose-copy.ts";
import { specWith } from "../backup/stores.ts";
import { specOf } from "./node.ts";

const source = (name: string, listed: string): Answers["isolated"][number] =>
  ({
    name,
    listed: listed.split(" ").map((id) => ({ id })),
    status: { clusterId: "c1", memberId: name, errors: [], raftAppliedIndex: listed === name ? 99n : 9n },
  }) as unknown as Answers["isolated"][number];

const alone: Answers = { serving: [source("a", "a")], isolated: [], silent: [] };

test("it is passed over for a member without a quorum, also for a stale copy", () => {
  const answers = possibleSources(specOf(), { ...alone, isolated: [source("b", "a b c")] });
  expect(lastResorts(answers).map(({ name }: Source) => name)).toEqual(["b"]);
  expect(answers.silent).toMatchObject([{ member: "a", message: expect.stringContaining("lists only itself") }]);
});

test("when it alone answers, it gives no usual backup", () => {
  expect(() => demandNotLone(specOf(), possibleSources(specOf(), alone))).toThrow(OnlyLoneMember);
});

test("a cluster of one, and one that is not kubeadm's, is backed up as usual", () => {
  for (const spec of [specOf({ a: "10.0.0.1" }, { "allow-single": true }), specWith({})])
    expect(() => demandNotLone(spec, possibleSources(spec, alone))).not.toThrow();
});
