/** @module-tag slow */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  flagOfGate,
  gateOfFlag,
  gatesOf,
  readGates,
  booleanOf,
  writeGates,
} from "../../src/cluster-file/flags/gates.ts";
import { everyFlag, flagsOf } from "../../src/cluster-file/flags/lines.ts";
import { canonicalFlagOf, keyOf, replacedFlagOf } from "../../src/cluster-file/flags/renamed.ts";
import { settingsFor, type Settings, type VersionSettings } from "../../src/cluster-file/flags/translate.ts";
import { law } from "../properties/law.ts";

const versions = ["3.4.23", "3.4.45", "3.5.0", "3.5.16", "3.5.30", "3.5.33", "3.6.5", "3.6.16", "3.7.1"] as const;

const flags = (version: string, requested: Settings, defaults?: Settings): Record<string, string> =>
  Object.fromEntries(settingsFor(version, requested, defaults).flags);

describe("translation of settings", () => {
  test.each([
    ["3.5.30", { "corrupt-check-time": "1h" }, { "experimental-corrupt-check-time": "1h" }],
    ["3.6.16", { "experimental-corrupt-check-time": "1h" }, { "corrupt-check-time": "1h" }],
    ["3.7.1", { "experimental-corrupt-check-time": "1h" }, { "corrupt-check-time": "1h" }],
    ["3.4.23", { "backend-bbolt-freelist-type": "map" }, { "experimental-backend-bbolt-freelist-type": "map" }],
    ["3.5.30", { "experimental-backend-bbolt-freelist-type": "map" }, { "backend-bbolt-freelist-type": "map" }],
    ["3.6.16", { "experimental-compact-hash-check-enabled": "true" }, { "feature-gates": "CompactHashCheck=true" }],
    [
      "3.5.30",
      { "feature-gates": "CompactHashCheck=true,TxnModeWriteWithSharedBuffer=false" },
      {
        "experimental-compact-hash-check-enabled": "true",
        "experimental-txn-mode-write-with-shared-buffer": "false",
      },
    ],
    ["3.5.30", { debug: "true" }, { "log-level": "debug" }],
    ["3.5.30", { "log-output": "stderr" }, { "log-outputs": "stderr" }],
    ["3.5.30", { logger: "capnslog" }, { logger: "zap" }],
    ["3.4.23", { logger: "capnslog", debug: "true" }, { logger: "capnslog", debug: "true" }],
    ["3.6.16", { "enable-v2": "false", proxy: "off", "v2-deprecation": "not-yet" }, {}],
    ["3.5.30", { "max-learners": "1", "log-format": "json", "snapshot-count": "10000" }, { "snapshot-count": "10000" }],
    ["3.5.30", { "feature-gates": "AllAlpha=false" }, {}],
  ])("for %s, translates %j to %j", (version, requested, expected) => {
    expect(settingsFor(version, requested as Settings).problems).toEqual([]);
    expect(flags(version, requested as Settings)).toEqual(expected);
  });

  test.each([
    ["3.6.16", { "enable-v2": "true" }, "move the clients to the v3 API"],
    ["3.6.16", { "experimental-enable-v2v3": "/v2" }, "move the clients to the v3 API"],
    ["3.6.16", { proxy: "readonly" }, "run `etcd grpc-proxy`"],
    ["3.5.30", { "log-package-levels": "etcdserver=DEBUG" }, "write `log-level`"],
    ["3.5.30", { "max-learners": "2" }, "one learner at a time"],
    ["3.5.13", { "snapshot-catchup-entries": "100" }, "that has it: 3.5.14 or later"],
    ["3.5.31", { "v2-deprecation": "write-only-skip-check" }, "take etcd 3.5.32 or later"],
    ["3.4.23", { "feature-gates": "CompactHashCheck=true" }, "that has it: 3.5, 3.6"],
    ["3.6.16", { "feature-gates": "PriorityRequest=true" }, "remove PriorityRequest"],
    ["3.6.16", { "snapshot-cuont": "5" }, "did you mean `snapshot-count`?"],
  ])("for %s, refuses %j and suggests a fix", (version, requested, next) => {
    const reported = settingsFor(version, requested);
    expect(reported.flags).toEqual([]);
    expect(reported.problems.map((problem) => problem.name)).toEqual(Object.keys(requested));
    expect(reported.problems[0]?.next).toContain(next);
  });
});

describe("feature gates", () => {
  test("of the user and of quorate are merged, gate by gate", () => {
    const defaults = { "feature-gates": "CompactHashCheck=true,InitialCorruptCheck=true" };
    const requested = { "feature-gates": "CompactHashCheck=false,LeaseCheckpoint=true" };
    const merged = "CompactHashCheck=false,InitialCorruptCheck=true,LeaseCheckpoint=true";
    expect(flags("3.6.16", requested, defaults)).toEqual({ "feature-gates": merged });
    expect(flags("3.6.16", { "experimental-initial-corrupt-check": "false" }, defaults)).toEqual({
      "feature-gates": "CompactHashCheck=true,InitialCorruptCheck=false",
    });
  });

  test("are the same after writing and reading", async () => {
    await law(fc.dictionary(fc.constantFrom(...gatesOf("3.7.1")), fc.constantFrom("true", "false")), (set) => {
      expect(Object.fromEntries(readGates(writeGates(set)).set)).toEqual({ ...set });
    });
  });

  test("are parsed as Go parses them", () => {
    expect(readGates(" A=1, B=F,,A=false ")).toEqual({
      set: [
        ["A", "false"],
        ["B", "false"],
      ],
      unreadable: [],
    });
    expect(readGates("A,B=yes,=true,C=true=false").unreadable).toEqual(["A", "B=yes", "=true", "C=true=false"]);
  });

  test("are mapped to their flags and back", () => {
    for (const gate of gatesOf("3.7.1")) {
      const flag = flagOfGate(gate);
      if (flag === undefined) continue;
      expect([gateOfFlag(flag), flagsOf("3.6.16")]).toEqual([gate, expect.arrayContaining([flag])]);
    }
  });
});

/** Values that at least one version accepts; the translation treats some of them specially. */
const values = fc.constantFrom("true", "false", "1", "10", "1m", "5s", "debug", "not-yet", "capnslog", "zap", "x");
const gateLists = fc
  .dictionary(fc.constantFrom(...gatesOf("3.7.1"), "NoSuchGate"), fc.constantFrom("true", "false"), { maxKeys: 4 })
  .map(writeGates);
const anySettings: fc.Arbitrary<Settings> = fc
  .tuple(
    fc.dictionary(fc.constantFrom(...everyFlag.filter((name) => name !== "feature-gates"), "no-such-flag"), values, {
      maxKeys: 8,
    }),
    fc.option(gateLists, { nil: undefined }),
  )
  .map(([requested, gates]) => ({
    ...requested,
    ...(gates === undefined || gates === "" ? {} : { "feature-gates": gates }),
  }));
const version = fc.constantFrom(...versions);

/** What the translation did with a setting. */
function outcomeOf({ flags: given, translated, problems }: VersionSettings, name: string): string[] {
  return [
    ...(given.some(([flag]) => flag === name) ? ["given"] : []),
    ...translated.filter((one) => one.name === name).map(({ to }) => (to === undefined ? "left out" : "translated")),
    ...problems.filter((one) => one.name === name).map(() => "refused"),
  ];
}

/** A setting as canonical `key=value`; `debug: true` becomes `log-level=debug`. */
function statements(name: string, value = ""): string[] {
  const replaced = replacedFlagOf(name, value);
  if (replaced !== undefined) return statements(replaced.name, replaced.value);
  return name === "feature-gates"
    ? readGates(value).set.map(([gate, truth]) => `${keyOf({ gate })}=${truth}`)
    : [`${keyOf(canonicalFlagOf(name))}=${gateOfFlag(name) === undefined ? value : booleanOf(value)}`];
}

/** Flags that only 3.4 has. Later versions use other names, which are not translated back. */
const oneWay = ["debug", "log-output", "logger"];

describe("properties of translation", () => {
  test("returns only flags that the version has, each once", async () => {
    await law(fc.tuple(version, anySettings), ([to, requested]) => {
      const names = settingsFor(to, requested).flags.map(([name]) => name);
      expect(names.filter((name) => !flagsOf(to).includes(name))).toEqual([]);
      expect(names).toEqual([...new Set(names)].sort());
      const gates = readGates(flags(to, requested)["feature-gates"] ?? "").set.map(([gate]) => gate);
      expect(gates.filter((gate) => !gatesOf(to).includes(gate))).toEqual([]);
    });
  });

  test("passes, translates or refuses every setting", async () => {
    await law(fc.tuple(version, anySettings), ([to, requested]) => {
      const reported = settingsFor(to, requested);
      const missing = Object.keys(requested).filter((name) => outcomeOf(reported, name).length === 0);
      const spelledTwice = (name: string): boolean => {
        const others = Object.entries(requested).flatMap(([other, value]) =>
          other === name ? [] : statements(other, value),
        );
        return statements(name, requested[name]).every((one) => others.includes(one));
      };
      expect(missing.filter((name) => !spelledTwice(name))).toEqual([]);
    });
  });

  test("leaves translated settings unchanged", async () => {
    await law(fc.tuple(version, anySettings), ([to, requested]) => {
      const once = settingsFor(to, requested);
      expect(settingsFor(to, Object.fromEntries(once.flags))).toEqual({
        flags: once.flags,
        translated: [],
        problems: [],
      });
    });
  });

  test("gives the same result directly and through an intermediate version", async () => {
    await law(fc.tuple(version, version, anySettings), ([one, other, requested]) => {
      const [by, to] = versions.indexOf(one) <= versions.indexOf(other) ? [one, other] : [other, one];
      const intermediate = settingsFor(by, requested);
      fc.pre(intermediate.problems.length === 0 && intermediate.translated.every((each) => each.to !== undefined));
      const direct = settingsFor(to, requested);
      fc.pre(direct.problems.length === 0);
      expect(settingsFor(to, Object.fromEntries(intermediate.flags)).flags).toEqual(direct.flags);
    });
  });

  test("gives the first result again after translation to another version and back", async () => {
    await law(fc.tuple(version, version, anySettings), ([here, there, requested]) => {
      const first = settingsFor(here, requested);
      const second = settingsFor(there, Object.fromEntries(first.flags));
      fc.pre(first.flags.every(([name]) => !oneWay.includes(name)));
      fc.pre(second.problems.length === 0 && second.translated.every(({ to }) => to !== undefined));
      expect(settingsFor(here, Object.fromEntries(second.flags)).flags).toEqual(first.flags);
    });
  });
});
