/** What the kill of a drill and the helpers of a check set off, under systemd and Docker. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { until } from "../support/until.ts";
import { untilServing } from "../harness/etcdctl.ts";
import { putFiles } from "./by-layout.ts";
import { leadBy } from "./change.ts";
import { consentOf, expectNoTraces } from "./drill-traces.ts";
import type { LabHost } from "./host.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";
import { Units } from "../harness/drivers/units.ts";
import { testOn } from "../harness/fixture.ts";
import { dockerRun } from "./set-ups/in-containers.ts";

describe("units that depend on etcd's", () => {
  const dependents = { requires: "Requires", binds: "BindsTo", part: "PartOf", idle: "BindsTo" };
  const drill = ["drill", "kill-follower", "--member", "etcd-host1", "--yes", "--name", "lab"];
  const asBefore = "active active active inactive";
  let lab: Lab;
  let host: LabHost;
  let operator: Operator;
  const states = async () => (await host.must("systemctl is-active requires binds part idle | xargs")).trim();

  beforeAll(async () => {
    lab = await createLab();
    host = lab.host("etcd-host1");
    operator = await Operator.of(lab, { members: tutorialHosts.map(({ name }) => name) });
    const up = await operator.quorate(["up", "--yes"]);
    expect(up.code, said(up)).toBe(0);
    for (const [name, setting] of Object.entries(dependents)) {
      const text = `[Unit]\n${setting}=etcd.service\nAfter=etcd.service\n[Service]\nExecStart=/bin/sleep infinity\n`;
      await putFiles(host, { [`/etc/systemd/system/${name}.service`]: text });
    }
    await host.must("systemctl start requires binds part");
    await leadBy(operator, "etcd-host0");
  });
  afterAll(() => lab.destroy());

  test("are named in the plan, and run after the drill", async () => {
    const ended = await operator.quorate(drill);
    expect([ended.code, await states()], said(ended)).toEqual([0, asBefore]);
    const named = new Set(ended.stdout.match(/\w+(?=\.service)/g));
    expect(named).toEqual(new Set(["requires", "binds", "part"]));
  });

  test("are started by the host when quorate is killed", async () => {
    await leadBy(operator, "etcd-host0");
    const child = operator.start(drill);
    await until(async () => (await states()) !== asBefore, 120_000).finally(() => child.kill("SIGKILL"));
    await expectNoTraces([host]);
    await expect.poll(states, { timeout: 120_000, interval: 500 }).toBe(asBefore);
  });
});

describe("containers with --rm", () => {
  const onAll = ({ lab }: Units, script: string) => Promise.all(lab.hosts.map((host) => host.must(script)));
  const test = testOn(async () => {
    const units = await Units.of(dockerRun);
    await onAll(units, "docker rm --force etcd && sed 's/--restart always/--rm/' /root/run-etcd.sh | sh");
    await untilServing(units);
    return units;
  });

  test("are not killed", async ({ cluster, place }) => {
    const starts = () => onAll(place, "docker inspect --format '{{.Id}} {{.State.StartedAt}}' etcd");
    const before = await starts();
    const ended = await cluster.run("drill", "kill-follower", ...(await consentOf(cluster)));
    expect([ended.code, said(ended)]).toEqual([1, expect.stringMatching(/E_STOP_EFFECT.*--rm/s)]);
    expect(await starts()).toEqual(before);
  });

  /** With this docker, the start of a helper freezes the member beside it. */
  const harmful = `#!/bin/sh
case $* in *quorate=helper*) kill -STOP "$(/usr/bin/docker inspect --format '{{.State.Pid}}' etcd)" ;; esac
exec /usr/bin/docker "$@"
`;

  test.for(["upgrade --check", "rebuild etcd3 --rehearse", "drill freeze-leader"])(
    "%s opens no second volume after a helper has harmed its member",
    async (command, { cluster, place }) => {
      for (const host of place.lab.hosts) await putFiles(host, { "/usr/local/bin/docker": harmful });
      await onAll(place, "chmod 755 /usr/local/bin/docker");
      const ended = await cluster.run(
        ...command.split(" "),
        ...(command.startsWith("drill") ? await consentOf(cluster) : []),
      );
      const states = await onAll(place, "ps -C etcd -o state=");
      await onAll(place, "docker kill --signal CONT etcd");
      await untilServing(place);
      expect(
        states.filter((state) => state.startsWith("T")),
        said(ended),
      ).toHaveLength(1);
      expect(said(ended)).toContain("has stopped serving");
      expect(ended.code).not.toBe(0);
    },
  );
});
