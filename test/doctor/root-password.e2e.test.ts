import { expect, onTestFinished, test } from "vitest";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import { follow } from "./trials/ending/members.ts";
import { localShell, quoted } from "./trials/shell.ts";
import { endpointsOf, mustCtl, plainEtcd } from "./trials/staging/plain-etcd.ts";

test("doctor's steps give root a new password, and keep the keys", async () => {
  const version = "3.5.30";
  const etcd = await plainEtcd({ version, atEnd: (clean) => onTestFinished(async () => void (await clean())) });
  await mustCtl(etcd, "put", "kept", "value");
  await mustCtl(etcd, "user", "add", "root:forgotten");
  await mustCtl(etcd, "auth", "enable");
  const shell = localShell(etcd.folder, version);
  const { stdout } = await shell(`quorate doctor --json --user root:guess ${endpointsOf(etcd).map(quoted).join(" ")}`);
  const { obstacles } = (JSON.parse(stdout) as { diagnosis: Diagnosis }).diagnosis;
  expect(obstacles.map(({ id }) => id)).toEqual(["login-refused", "root-password"]);
  const typing = (line: string) => shell(line.includes("passwd") ? `echo new | ${line} --interactive=false` : line);
  await follow(etcd, typing, obstacles[1]!, { holds: /it is lost/ });
  expect(await mustCtl(etcd, "--user=root:new", "get", "kept", "--print-value-only")).toBe("value\n");
});
