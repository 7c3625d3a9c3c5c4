import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { LocalOperator } from "../cli/quorate.ts";
import { said } from "../support/ended.ts";
import { until } from "../support/until.ts";
import { pidsWith } from "../support/processes.ts";

/** After a compaction and a restart, members with equal data may report different compact revisions. */
describe("a healthy cluster without writes that was compacted, and lost a process", () => {
  const operator = new LocalOperator();
  beforeAll(async () => {
    const made = await operator.init();
    expect(made.code, said(made)).toBe(0);
    const up = await operator.quorate("up", "--yes");
    expect(up.code, said(up)).toBe(0);
  });
  afterAll(() => operator.leave());

  test("is not reported as corrupt, and no member is rebuilt", async () => {
    const compacted = await operator.quorate("compact", "--keep", "0", "--yes");
    expect(compacted.code, said(compacted)).toBe(0);
    process.kill(processOf(join(operator.folder, ".quorate", "trial", "members", "etcd-2", "data")), "SIGKILL");
    await until(async () => (await operator.quorate("health")).code === 1, 10_000);
    const up = await operator.quorate("up", "--yes");
    expect(up.code, said(up)).toBe(0);
    const checked = await operator.quorate("hash-check");
    expect(checked.stdout + checked.stderr).not.toContain("differs from the majority");
    expect(checked.code, said(checked)).toBe(0);
    const rebuilt = await operator.quorate("rebuild", "etcd-2", "--yes");
    expect(rebuilt.stdout, said(rebuilt)).toContain("Nothing to do: the member has the data that the others have.");
  });
});

function processOf(data: string): number {
  return pidsWith(`--data-dir=${data}`)[0] ?? Number.NaN;
}
