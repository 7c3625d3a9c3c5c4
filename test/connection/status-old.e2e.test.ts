/** `status` of etcd 3.1 to 3.3, whose answers lack fields. */
import { expect, it, onTestFinished } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";
import { answers } from "../cli/output.ts";
import { needOldEtcd } from "../support/old-etcd.ts";
import { realEtcd } from "../support/real-etcd.ts";

it.each(needOldEtcd())("%s has the ID that its etcdctl prints, and no lag or size is made up", async (version) => {
  const etcd = await realEtcd({ version, tls: false });
  onTestFinished(() => etcd.remove());
  const [url = "", memberId] = (await etcd.etcdctl("endpoint", "status")).stdout.split(", ");
  const { code, out } = await quorate(["status", "--endpoints", url, "--json"], { env: { HOME: etcd.folder } });
  const { members, verdict } = answers.status.parse(JSON.parse(out));
  expect([code, verdict.state]).toEqual([0, "healthy"]);
  expect(members).toMatchObject([{ member: "m1", memberId, version, role: "leader", lag: null, fragmented: false }]);
  expect(members[0]?.dbSizeInUse).not.toBe("0");
});
