import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { everyPoint, oneOf, onVersion } from "../support/matrix.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { etcdctlAs } from "./as-user.ts";

const auth = `auth:
  exclusive: true
  roles:
    app: [readwrite /app/*]
  users:
    app: { roles: [app], password: { env: APP_PASSWORD } }
`;
const nothing = "auth: { enabled: false, exclusive: true }\n";

/** Three steps: create the role, create the user, enable authentication. Each has a boundary before and after it. */
const boundaries = 6;

describe.each(onVersion("3.4.23"))("quorate killed while it creates users on etcd %s", (version) => {
  const cluster = new LocalCluster(version, { hasAuth: false });
  beforeAll(async () => {
    await cluster.prepare();
    Object.assign(cluster.env, { APP_PASSWORD: "a password" });
    cluster.writeFile(nothing);
    await cluster.must("up", "--yes");
  });
  afterAll(() => cluster.leave());

  test("at a step boundary, completes the change in the next run", { timeout: 600_000 }, async () => {
    for (const boundary of oneOf(4, everyPoint(boundaries))) {
      cluster.writeFile(nothing);
      await cluster.must("up", "--yes");
      cluster.writeFile(auth);
      const killed = await cluster.killedAt(boundary, "up", "--yes");
      expect(killed.code, `boundary ${boundary}: ${said(killed)}`).toBe(255);
      await cluster.must("up", "--yes");
      expect((await cluster.must("plan")).stdout, `boundary ${boundary}`).toContain("Nothing to do");
      expect((await etcdctlAs(cluster, { user: "app", password: "a password" }, "put", "/app/x", "1")).stdout).toBe(
        "OK\n",
      );
      expect((await etcdctlAs(cluster, { user: "app", password: "a password" }, "put", "/x", "1")).code).not.toBe(0);
    }
  });
});
