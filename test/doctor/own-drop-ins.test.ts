/** A member of quorate's own is stopped, so only its unit and the drop-ins show its flags. */
import { expect, test } from "vitest";
import { observe } from "../../src/engine/observe/observe.ts";
import { reachableHost } from "../../src/engine/observe/observation.ts";
import { examinedHostOf } from "../../src/jobs/doctor/hosts/examined-host.ts";
import { subjectOf } from "../../src/jobs/doctor/hosts/examine-hosts.ts";
import { startFiles } from "../../src/jobs/doctor/hosts/start-files.ts";
import type { FakeMachine } from "../fake/fake-machine.ts";
import { running } from "../fake/restoring.ts";
import { addDropIn, dropInPath, replaceCommand } from "../fake/with-drop-in.ts";

async function examined(edit: (machine: FakeMachine) => void) {
  const world = await running();
  const machine = world.machine("a");
  machine.supervisor.stop();
  edit(machine);
  const host = reachableHost(await observe(world.spec, world.session(), []), "a");
  if (host === undefined) throw new Error("the fake host answers");
  const subject = subjectOf(world.spec, machine.member, host);
  return { ...examinedHostOf(subject, {}, 0, 0), watched: startFiles(subject) };
}

test("flags that a drop-in adds, changes or leaves out are in the evidence, and so is its last change", async () => {
  const { settings, hasAllSettings, watched } = await examined((machine) => {
    const unit = machine.files.text(machine.member.paths.unit)?.replaceAll("\\\n", " ") ?? "";
    const command = /^ExecStart=.*$/m.exec(unit)?.[0].replace(/ "?--peer-cert-file\S+/, "");
    addDropIn(machine, "ExecStart=", `${command} --cert-file=/etc/other.pem --max-txn-ops=7`);
  });
  expect(settings).toMatchObject({ name: "a", "cert-file": "/etc/other.pem", "max-txn-ops": "7" });
  expect(settings).not.toHaveProperty("peer-cert-file");
  expect(hasAllSettings).toBe(true);
  expect(watched).toEqual(expect.arrayContaining([dropInPath, "/etc/other.pem"]));
});

test("a variable of a drop-in sets no flag, since the unit unsets it", async () => {
  const { settings } = await examined((machine) => addDropIn(machine, "Environment=ETCD_MAX_TXN_OPS=7"));
  expect([settings?.["name"], settings?.["max-txn-ops"]]).toEqual(["a", undefined]);
});

test.each(["/usr/local/bin/start.sh", "/usr/bin/etcd --config-file=/etc/etcd.yaml"])(
  "behind a drop-in that starts %s, the unit's flags are not taken for the member's",
  async (command) => {
    const { settings, hasAllSettings } = await examined((machine) =>
      replaceCommand(machine, () => `ExecStart=${command}`),
    );
    expect([settings, hasAllSettings]).toEqual([undefined, false]);
  },
);
