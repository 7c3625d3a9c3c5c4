/**
 * Pairs of cluster files on the fake world: no edit is ignored, whatever else the two files have.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { explores, seed } from "../support/matrix.ts";
import { drawnCase, localEdits, singlesOf } from "./cases.ts";
import { overlap, type Edit } from "./edit.ts";
import { FakeSite, fileOnHosts, type Answer } from "./fake-site.ts";
import { isBelow } from "./fields.ts";
import { hostEdits } from "./host-edits.ts";

/** The fake CA has no keys, names or CRLs, and reads no files. `npm run test:cases -- edits` judges these fields. */
const onlyReal = ["algorithm", "ca", "peer-ca", "peer-name", "certificates", "client", "revocation", "sans"].map(
  (key) => `tls.${key}`,
);

const fakeBases = ["own", "open", "plaintext", "given-ca", "users"];

const table: readonly Edit[] = [...localEdits, ...hostEdits]
  .filter(({ changes }) => !Object.keys(changes).some((path) => onlyReal.some((field) => isBelow(path, field))))
  .map((one) => ({
    ...one,
    on: Object.fromEntries(Object.entries(one.on).filter(([base]) => fakeBases.includes(base))),
  }))
  .filter(({ quiet }) => quiet === undefined);

/** The seed chooses one in so many combinations. */
const stride = explores ? 3 : 7;

const singles = singlesOf(table);

/** Beside the first edit, the others ask for nothing: there are no certificates, or each member has its own value. */
const voids: Readonly<Record<string, readonly string[]>> = {
  "tls-off": ["paths.certificates", "members.1.paths.certificates"],
  "metrics-ports": ["metrics"],
  "tls-metrics-ports": ["metrics"],
};

const isVoid = (one: Edit, others: readonly Edit[]): boolean => others.some(({ id }) => voids[id]?.includes(one.id));

const isAnswered = (withEdit: Answer, without: Answer): boolean =>
  withEdit.isRefused || withEdit.lines.join() !== without.lines.join();

describe.for(singles)("$id", { timeout: 300_000 }, ({ id, base, edits, end }) => {
  const before = fileOnHosts(base, []);
  const after = fileOnHosts(base, edits);

  test("is answered, and its plan is refused or carried out", async () => {
    const site = (await FakeSite.of(before))!;
    const answer = await site.answerTo(after);
    expect(isAnswered(answer, await site.answerTo(before))).toBe(true);
    expect(answer.isRefused && end === "done" ? answer.lines : []).toEqual([]);
    if (answer.isRefused) return;
    const { report, error } = await site.up(after);
    expect([error, report?.failure]).toEqual([undefined, undefined]);
    expect(report?.outcome ?? "done").toBe(end === "paused" ? "degraded" : "done");
  });

  test("in a cluster's first file hides neither its own removal nor another edit", async () => {
    const site = await FakeSite.of(after);
    // A cluster on a supplied CA may lose its section `auth`, but is not founded without one.
    if (id === "users:no-auth") return expect(site).toBeUndefined();
    if (site === undefined) return expect(end).not.toBe("done");
    const unchanged = await site.answerTo(after);
    const others = table
      .filter((_, index) => (index + table.indexOf(edits[0]!) + seed) % stride === 0)
      .filter((one) => base in one.on && !overlap(one, edits[0]!) && !isVoid(one, edits));
    // The manual says that a copy of the CA is never removed.
    const ignored = id.endsWith("ca-copy") || isAnswered(await site.answerTo(before), unchanged) ? [] : ["its removal"];
    for (const other of others)
      if (!isAnswered(await site.answerTo(fileOnHosts(base, [...edits, other])), unchanged)) ignored.push(other.id);
    expect(ignored).toEqual([]);
  });
});

test("each of several edits at once changes the answer", { timeout: 900_000 }, async () => {
  const sites = new Map<string, FakeSite>();
  const ignored: string[] = [];
  for (let draw = 0; draw < 300; draw += 1) {
    const { id, base, edits } = drawnCase(300 * seed + draw, table);
    const site = sites.get(base) ?? (await FakeSite.of(fileOnHosts(base, [])))!;
    sites.set(base, site);
    const answer = await site.answerTo(fileOnHosts(base, edits));
    for (const one of answer.isRefused ? [] : edits.filter((each) => !isVoid(each, edits))) {
      const without = fileOnHosts(
        base,
        edits.filter((other) => other !== one),
      );
      if (!isAnswered(answer, await site.answerTo(without))) ignored.push(`${one.id} in ${id}`);
    }
  }
  expect(ignored).toEqual([]);
});
