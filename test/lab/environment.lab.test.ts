import { readFile, writeFile } from "node:fs/promises";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { createLab, type Lab } from "./lab.ts";
import { healthLine, Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

/** Nothing listens at the proxy, and no member has this name. */
const defaults = `[Manager]
DefaultEnvironment=HTTP_PROXY=http://127.0.0.1:9 HTTPS_PROXY=http://127.0.0.1:9 https_proxy=http://127.0.0.1:9 ETCD_NAME=wrong
`;

describe("hosts whose systemd sets a proxy and ETCD_NAME for every service", () => {
  let lab: Lab;
  let operator: Operator;
  const up = async (): Promise<void> => {
    const ended = await operator.quorate(["up", "--yes"]);
    expect(ended.code, said(ended)).toBe(0);
    for (const host of lab.hosts) expect(ended.stdout).toMatch(healthLine(host.address));
  };
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
    for (const host of lab.hosts) {
      await host.must(
        `mkdir -p /etc/systemd/system.conf.d && printf %s '${defaults}' >/etc/systemd/system.conf.d/proxy.conf && systemctl daemon-reexec`,
      );
      expect(await host.must("systemctl show-environment")).toContain("HTTPS_PROXY=");
    }
  });
  afterAll(async () => {
    await lab.destroy();
  });

  test("can form a cluster", () => up(), 300_000);

  test("keep members connected when they are restarted one at a time", async () => {
    const text = await readFile(operator.file, "utf8");
    const settings = "etcd: { version: 3.5.30, settings: { snapshot-count: 20000 } }";
    await writeFile(operator.file, text.replace("etcd: { version: 3.5.30 }", settings));
    await up();
    for (const host of lab.hosts) {
      const seen = await host.must('tr "\\000" "\\n" </proc/$(systemctl show --value -p MainPID etcd)/environ');
      expect(seen).toContain("QUORATE_CONFIG=");
      expect(seen).not.toMatch(/proxy|ETCD_NAME/i);
    }
  }, 300_000);

  test("give a secret variable to the process alone, move it out of the unit without a restart, and undo an edit", async () => {
    const TOKEN = 'hunter2 "$HOME" `id` \\ %H';
    const plain = await readFile(operator.file, "utf8");
    const run = async (value: string | undefined, ...words: string[]): Promise<string> => {
      if (value !== undefined) await writeFile(operator.file, `${plain}service: { environment: ${value} }\n`);
      const ended = await operator.quorate(words, { env: { TOKEN } });
      expect(ended.code, said(ended)).toBe(words[0] === "plan" ? 2 : 0);
      return said(ended);
    };
    const onHosts = (script: string): Promise<string[]> => Promise.all(lab.hosts.map((host) => host.must(script)));
    const pid = "systemctl show --value -p MainPID etcd";
    const variables = `tr "\\000" "\\n" </proc/$(${pid})/environ`;

    // As 0.4.0 has written the unit.
    await run(`{ TOKEN: '${TOKEN}' }`, "up", "--yes");
    await onHosts("find /var/lib/quorate -name '*.jsonl' -delete");
    const before = await onHosts(pid);
    expect(await run("{ TOKEN: '${TOKEN}' }", "plan", "--verbose")).not.toContain("hunter2");
    expect(await run(undefined, "up", "--yes")).not.toContain("hunter2");
    expect(await onHosts(pid)).toEqual(before);
    for (const shown of await onHosts("systemctl show etcd; systemctl cat etcd"))
      expect(shown).not.toContain("hunter2");
    const holders = "grep -rl hunter2 /var/lib/quorate /etc/systemd | xargs stat -c '%a %U'";
    expect(await onHosts(holders)).toEqual(Array(3).fill("600 root\n"));

    await run("{ TOKEN: '${TOKEN}', GOGC: 80 }", "up", "--yes");
    await run(undefined, "undo", "--yes");
    for (const seen of await onHosts(variables)) {
      expect(seen.split("\n")).toContain(`TOKEN=${TOKEN}`);
      expect(seen).not.toContain("GOGC");
    }
  }, 400_000);
});
