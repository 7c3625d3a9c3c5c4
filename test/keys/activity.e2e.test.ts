import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";
import { demandDescribed } from "../cli/output.ts";
import { onVersion } from "../support/matrix.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";

describe.each(onVersion("3.7.3"))("etcd %s", (version) => {
  let etcd: RealEtcd;
  beforeAll(async () => void (etcd = await realEtcd({ version, tls: false })));
  afterAll(() => etcd?.remove());

  it("du --watch counts the writes and the requests during its time, and none before", async () => {
    const url = etcd.members[0]!.clientUrl;
    await etcd.etcdctl("put", "/before/a", "1");
    const args = ["du", "--watch", "8s", "--depth", "1", "--endpoints", url, "--json"];
    const watching = quorate(args, { env: { XDG_STATE_HOME: etcd.folder } });
    await until(async () =>
      /^etcd_debugging_mvcc_watcher_total 1$/m.test(await (await fetch(`${url}/metrics`)).text()),
    );
    await Promise.all(["/app/a", "/app/a", "/app/a", "/other/b"].map((key) => etcd.etcdctl("put", key, "12")));
    await etcd.etcdctl("del", "/other/b");
    const { out } = await watching;
    demandDescribed(args, out);
    expect(JSON.parse(out)).toMatchObject({
      total: { puts: 4, deletes: 1 },
      prefixes: [
        { prefix: "/app/", puts: 3, deletes: 0, bytes: 24 },
        { prefix: "/other/", puts: 1, deletes: 1 },
      ],
      requests: expect.arrayContaining([
        { method: "Put", count: 4 },
        { method: "DeleteRange", count: 1 },
      ]),
      uncounted: [],
    });
  });
});
