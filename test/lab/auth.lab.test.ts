/** Follows docs/clients.md while a client with few permissions sends requests. */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { underLoad } from "./change.ts";
import { Guide } from "./guide.ts";
import { createLab, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { type Ended, said } from "../support/ended.ts";

describe("authentication under client load", () => {
  const guide = new Guide("clients", "Users and roles");
  const password = "canary-90ce-lab";
  let lab: Lab;
  let operator: Operator;
  beforeAll(async () => {
    lab = await createLab();
    operator = await Operator.of(lab);
    Object.assign(operator.env, { BATCH_PASSWORD: password });
    await mkdir(join(operator.folder, "secrets"));
    await writeFile(join(operator.folder, "secrets", "app-password"), `${password}\n`, { mode: 0o600 });
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    // In the guide, a running client gets its certificate later. This client has its certificate from the start.
    const issued = await operator.quorate(["certs", "issue", "app", "--out", "client"]);
    expect(issued.code, said(issued)).toBe(0);
  });
  afterAll(() => lab.destroy());

  const app = async (): Promise<{ files: { ca: string; cert: string; key: string }; prefix: string }> => {
    const exported = await operator.quorate(["export", "etcdctl"]);
    const ca = /ETCDCTL_CACERT=['"]?([^'"\n]+)/.exec(exported.stdout)?.[1] ?? "";
    const own = (name: string): string => join(operator.folder, "client", name);
    return { files: { ca, cert: own("app.pem"), key: own("app-key.pem") }, prefix: "/app/load/" };
  };
  const metrics = {
    ETCDCTL_CERT: "metrics-client/metrics.pem",
    ETCDCTL_KEY: "metrics-client/metrics-key.pem",
  };
  /** Runs etcdctl as a user with a password. */
  const as = (user: string, ...args: string[]): Promise<Ended> =>
    operator.etcdctl([...args, "--user", `${user}:${password}`]);

  test("is enabled in a cluster that is in use", async () => {
    await underLoad(
      operator,
      "authentication enabled",
      async (context) => {
        await guide.follow(operator, "In a cluster that is in use", context);
        await guide.follow(operator, "Enable authentication", context);
      },
      await app(),
    );
    for (const user of ["app", "batch"]) {
      expect((await as(user, "put", "/app/x", "1")).stdout).toBe("OK\n");
      expect((await as(user, "put", "/other", "1")).stderr).toContain("permission denied");
    }
    expect((await operator.etcdctl(["member", "list"], metrics)).code).toBe(0);
    expect((await operator.etcdctl(["get", "/app/x"], metrics)).stderr).toContain("permission denied");
  });

  test("is disabled again", async () => {
    await underLoad(
      operator,
      "authentication disabled",
      async (context) => {
        await guide.follow(operator, "Disabling authentication", context);
      },
      await app(),
    );
    expect(guide.left).toEqual([]);
    expect((await operator.etcdctl(["get", "/app/x"], metrics)).code).toBe(0);
  });

  test("is enabled again when disabling it is undone", async () => {
    const { runs } = await operator.json<{ runs: { run: string }[] }>(["log"]);
    const last =
      runs
        .map(({ run }) => run)
        .sort()
        .at(-1) ?? "";
    const before = await readFile(operator.file, "utf8");
    await underLoad(
      operator,
      "disabling authentication undone",
      async (context) => {
        const undone = await context(() => operator.quorate(["undo", last, "--yes"]));
        expect(undone.code, said(undone)).toBe(0);
        expect(undone.stdout).toContain("enable authentication");
      },
      await app(),
    );
    expect(await readFile(operator.file, "utf8")).toBe(before.replace("  enabled: false\n", ""));
    expect((await as("app", "put", "/other", "1")).stderr).toContain("permission denied");
  });
});
