/** The script with which a host on another machine takes the new data. */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { scriptStatus } from "../../src/adapters/host/commands/command.ts";
import { receiveFile } from "../../src/adapters/host/receive-file.ts";

function receive(sent: string) {
  const folder = mkdtempSync(join(tmpdir(), "quorate-receive-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { username, uid } = userInfo();
  const { script } = receiveFile(
    {
      do: "receive-file",
      staged: join(folder, "data.aside-staged"),
      name: "member/snap/db",
      source: { file: "/elsewhere", length: 4 },
      sha256: createHash("sha256").update("data").digest("hex"),
      owner: username,
      group: username,
    },
    false,
  );
  const { status } = spawnSync("sh", ["-c", `user_id=${uid}\n${script}`], { input: sent });
  return { status, path: join(folder, "data.aside-staged/new/member/snap/db") };
}

it("the file arrives where only its owner can read it", () => {
  const { status, path } = receive("data");
  expect([status, readFileSync(path, "utf8"), statSync(path).mode & 0o777]).toEqual([0, "data", 0o600]);
});

it("a file that was changed on its way is refused", () => {
  expect(receive("date").status).toBe(scriptStatus.digestMismatch);
});
