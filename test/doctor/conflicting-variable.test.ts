/** A flag that is made of its own variable, as in the unit of CentOS' package. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { describeMember } from "../../src/engine/observe/settings/describe.ts";
import { repeatedFlagsOf, settingsOf } from "../../src/engine/observe/settings/values.ts";
import { commandOfUnit } from "../../src/engine/observe/unit-command.ts";
import { healthy, logOf, withSilent } from "./sample-evidence.ts";

function settingsUnder(execStart: string): Partial<MemberEvidence> {
  const variables = "ETCD_NAME=a ETCD_DATA_DIR=/var/lib/etcd/a ETCD_LISTEN_CLIENT_URLS=http://localhost:2379";
  const definition = commandOfUnit(`[Service]\nEnvironment=${variables}\nExecStart=${execStart}\n`);
  const { flags, hasAllFlags } = describeMember({ definition, isRunning: false, fileAt: () => undefined });
  return { settings: settingsOf(flags), hasAllSettings: hasAllFlags, repeatedFlags: repeatedFlagsOf(flags) };
}

function adviceFor(known: Partial<MemberEvidence>, access = healthy.access): string | undefined {
  const log = logOf({ kind: "conflicting-variable", fields: { variable: "ETCD_DATA_DIR" } });
  return diagnose({ ...withSilent(["a"]), access, members: [{ name: "a", log, ...known }] }).findings[0]?.next;
}

const centos =
  String.raw`/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd --name=\"@{ETCD_NAME}\" --data-dir=\"@{ETCD_DATA_DIR}\" --listen-client-urls=\"@{ETCD_LISTEN_CLIENT_URLS}\""`.replaceAll(
    "@",
    "$",
  );

test("all flags that repeat their variables go at once, and no variable does", () => {
  const advice = adviceFor(settingsUnder(centos));
  expect(advice).toContain("remove --name, --data-dir and --listen-client-urls");
  expect(advice).not.toContain("ETCD_");
});

test.each(["/data", "${ETCD_DATA_DIR}/inner"])("a flag with the other value %s keeps it", (value) => {
  expect(adviceFor(settingsUnder(`/usr/bin/etcd --data-dir=${value}`))).toContain(
    "uses ${ETCD_DATA_DIR}, write its value, and remove ETCD_DATA_DIR",
  );
});

test("a log alone does not show which of the two can go", () => {
  expect(adviceFor({})).toMatch(
    /^if the flag is written as --data-dir=\$\{ETCD_DATA_DIR\}, .*remove --data-dir; otherwise,? remove ETCD_DATA_DIR/,
  );
});

test("the flags that quorate writes stay", () => {
  const advice = adviceFor({ repeatedFlags: ["data-dir"] }, { ...healthy.access, kind: "cluster-file" });
  expect(advice).toContain("remove ETCD_DATA_DIR");
  expect(advice).not.toContain("data-dir");
});
