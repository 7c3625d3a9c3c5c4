/** A helper may have only some of a machine's programs: Debian's awk is a link into /etc, which it does not see. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { quotePath } from "../../src/adapters/host/quote.ts";
import { shellScript } from "../../src/adapters/host/shell-script.ts";

function listedWithOnlyLs(names: readonly string[]): string[] {
  const data = mkdtempSync(join(tmpdir(), "quorate-listing-"));
  onTestFinished(() => rmSync(data, { recursive: true }));
  for (const name of names) mkdirSync(join(data, name));
  const script = shellScript("host/observe/scripts/data.sh", [quotePath(data), quotePath(`${data}/member/wal`), 0]);
  const { stdout } = spawnSync("/bin/sh", ["-c", `section() { :; }; ls() { /bin/ls "$@"; }\n${script}`], {
    env: { PATH: "/nonexistent" },
    encoding: "utf8",
  });
  return stdout.split("\n").slice(0, -1);
}

test.each([[[]], [["member"]], [["*", "-n", "..odd", ".hidden", "two words"]]])(
  "a missing program does not hide %j",
  (names) => {
    expect(listedWithOnlyLs(names).toSorted()).toEqual(names);
  },
);

test("the data and its copies are listed beside any number of other files", () => {
  const others = Array.from({ length: 30 }, (_, index) => `backup-${10 + index}`);
  const own = ["member", "member.aside-1"];
  expect(listedWithOnlyLs([...others, ...own])).toEqual([...others.slice(0, 20), ...own]);
});
