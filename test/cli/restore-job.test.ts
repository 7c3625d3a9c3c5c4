/** Which job the flags of `restore` mean. */
import { expect, test } from "vitest";
import { jobOf } from "../../src/cli/restore/job.ts";
import { testFolder } from "../backup/stores.ts";
import { quorate } from "./memory-terminal.ts";

const members = "a=http://a:2380";

test.each([
  [{}, "cluster"],
  [{ yes: true, name: ["c"] }, "cluster"],
  [{ undo: true, name: ["c"] }, "undo"],
  [{ toDir: "new", initialCluster: members, name: ["a"] }, "directories"],
  [{ namespace: "shop", beforeDeletion: true }, "namespace"],
])("%j is the job %s", (flags, kind) => {
  expect(jobOf(undefined, flags).kind).toBe(kind);
});

test("--name is a member with --to-dir, and otherwise the cluster", () => {
  const toDirectory = { toDir: "new", initialCluster: members, name: ["a"] };
  expect(jobOf(undefined, toDirectory)).toMatchObject({ options: { names: ["a"] } });
  expect(jobOf(undefined, { name: ["c"] })).toMatchObject({ consent: { name: "c" } });
});

test.each([
  ["--undo --anew", "--anew cannot be used with --undo"],
  ["--undo --vault v", "--vault cannot be used with --undo"],
  ["--undo --before-deletion", "--undo cannot be used with --before-deletion"],
  ["--undo 7", "--undo takes no backup"],
  ["--to-dir d --dry-run", "--dry-run cannot be used with --to-dir"],
  ["--to-dir d --yes", "--yes cannot be used with --to-dir"],
  ["--undo --no-fence", "--no-fence cannot be used with --undo"],
  ["--prefix /a", "unknown option '--prefix'"],
  ["-n shop --drop-v2", "--drop-v2 cannot be used with --namespace"],
  ["--keep-uids", "only for --namespace"],
  ["--initial-cluster-token t", "needs --to-dir"],
  ["--name a --name b", "--name is the name of the cluster"],
])("refuses restore %s", async (line, message) => {
  const { code, err } = await quorate(["restore", ...line.split(" ")], { width: 200 });
  expect([code, err]).toEqual([1, expect.stringContaining(message)]);
});

test.each(["restore", "restore --undo", "keys restore --prefix /a", "restore -n shop"])(
  "%s refuses the name of another cluster before it asks a member",
  async (line) => {
    const cwd = testFolder();
    expect((await quorate(["init", "--hosts", "local", "--name", "c"], { cwd })).code).toBe(0);
    const { code, err } = await quorate([...line.split(" "), "--yes", "--name", "d"], {
      cwd,
    });
    expect([code, err]).toEqual([1, expect.stringContaining("describes c, not d")]);
  },
);
