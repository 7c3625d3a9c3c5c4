/** Which job the flags of `restore` mean. */
import { expect, test } from "vitest";
import { jobOf } from "../../src/cli/restore/job.js";
import { testFolder } from "../backup/stores.js";
import { quorate } from "./memory-terminal.js";

const members = "a=http://a:2380";

test.each([
  [{}, "cluster"],
  [{ yes: true, name: ["c"] }, "cluster"],
  [{ undo: true, name: ["c"] }, "undo"],
  [{ toFolder: "new", initialCluster: members, name: ["a"] }, "directories"],
  [{ intoLiving: true, prefix: "", name: ["c"] }, "keys"],
  [{ namespace: "shop", beforeDeletion: true }, "namespace"],
])("%j is the job %s", (flags, kind) => {
  expect(jobOf(undefined, flags).kind).toBe(kind);
});

test("--name is a member with --to-dir, and otherwise the cluster", () => {
  const toDirectory = { toFolder: "new", initialCluster: members, name: ["a"] };
  expect(jobOf(undefined, toDirectory)).toMatchObject({ options: { names: ["a"] } });
  expect(jobOf(undefined, { name: ["c"] })).toMatchObject({ consent: { name: "c" } });
});

test("a flag that has no effect on a job is accepted as released, and does not reach it", () => {
  expect(jobOf(undefined, { undo: true, fence: true, dropLeases: true, yes: true })).toEqual({
    kind: "undo",
    access: {},
    consent: { yes: true },
  });
  const keys = jobOf("7", { intoLiving: true, prefix: "/a", dropV2: true, skipHostChecks: true, from: "/vault" });
  expect(keys).toEqual({
    kind: "keys",
    access: { vault: ["/vault"] },
    consent: {},
    source: { backup: "7" },
    options: { prefix: "/a" },
  });
});

test.each([
  ["--undo --anew", "--anew cannot be used with --undo"],
  ["--undo --vault v", "--vault cannot be used with --undo"],
  ["--undo --before-deletion", "--before-deletion cannot be used with --undo"],
  ["--undo 7", "--undo takes no backup"],
  ["--to-dir d --dry-run", "--dry-run cannot be used with --to-dir"],
  ["--to-dir d --into-live", "--into-live cannot be used with --to-dir"],
  ["--into-live --prefix /a --no-fence", "--no-fence cannot be used with --into-live"],
  ["-n shop --prefix /a", "--prefix cannot be used with --namespace"],
  ["-n shop --drop-v2", "--drop-v2 cannot be used with --namespace"],
  ["--keep-uids", "only for --namespace"],
  ["--drop-leases", "needs both --into-live and --prefix"],
  ["--initial-cluster-token t", "needs --to-dir"],
  ["--name a --name b", "--name is the name of the cluster"],
])("refuses restore %s", async (line, message) => {
  const { code, err } = await quorate(["restore", ...line.split(" ")], { width: 200 });
  expect([code, err]).toEqual([1, expect.stringContaining(message)]);
});

test.each(["", "--undo", "--into-live --prefix /a", "-n shop"])(
  "restore %s refuses the name of another cluster before it asks a member",
  async (line) => {
    const cwd = testFolder();
    expect((await quorate(["init", "--hosts", "local", "--name", "c"], { cwd })).code).toBe(0);
    const { code, err } = await quorate(["restore", "--yes", "--name", "d", ...line.split(" ").filter(Boolean)], {
      cwd,
    });
    expect([code, err]).toEqual([1, expect.stringContaining("describes c, not d")]);
  },
);
