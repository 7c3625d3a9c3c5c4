/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { tryEdits } from "../../../src/engine/observe/settings/edits/try-edits.ts";
import type { Trial } from "../../../src/engine/observe/settings/edits/trial.ts";
import { asConfigFile, asFlags, asVariables } from "../../repairs/definitions.ts";
import type { Files } from "../../repairs/mistakes/spoil.ts";
import { afterAdvice, configuration, dropIn, goodSettings, manifest, ownData } from "./trials.ts";
import { startWith, stepsOf, trialOf, unit, variables } from "./trials.ts";

const service = (...lines: string[]): string => `[Service]\n${lines.join("\n")}\nRestart=on-failure\n`;
const settings = { ...goodSettings, "snapshot-count": "100" };
const assignments = Object.entries(asVariables(settings)).map((pair) => `${pair.join("=")}\n`);

const sound = {
  flags: { [unit]: service(`ExecStart=${["/usr/bin/etcd", ...asFlags(settings)].join(" \\\n  ")}`) },
  variables: {
    [unit]: service(`EnvironmentFile=${variables}`, "ExecStart=/usr/bin/etcd"),
    [variables]: assignments.join(""),
  },
  file: {
    [unit]: service(`ExecStart=/usr/bin/etcd --config-file ${configuration}`),
    [configuration]: asConfigFile(settings),
  },
  pod: {
    [manifest]: `spec:\n  containers:\n  - command:\n    - etcd\n${asFlags(settings)
      .map((flag) => `    - ${flag}\n`)
      .join("")}    image: etcd:3.5.30\n`,
  },
} satisfies Record<string, Files>;

function spoilt(form: keyof typeof sound, old: string, text: string): Files {
  const files = Object.fromEntries(
    Object.entries(sound[form]).map(([path, one]) => [path, one.replace(old, () => text)]),
  );
  expect(files).not.toEqual(sound[form]);
  return files;
}

const adviceFor = (files: Files, more: Partial<Trial> = {}): string[] => stepsOf(tryEdits(trialOf(files, more)));

it.each(Object.entries(sound))("sound %s get no advice", (_form, files) => {
  expect(tryEdits(trialOf(files))).toBeUndefined();
});

describe("the printed edits give the sound files back", () => {
  it.each<[keyof typeof sound, string, string]>([
    ["flags", "--data-dir", "--data-dri"],
    ["flags", "--data-dir", "–data-dir"],
    ["flags", "/var/lib/etcd", "/var/lib/ectd"],
    ["flags", "/var/lib/etcd \\", "/var/lib/etcd"],
    ["flags", "/var/lib/etcd \\", "/var/lib/etcd \\\\"],
    ["flags", "/var/lib/etcd \\", "/var/lib/etcd \\ "],
    ["flags", "count=100", "count=100 \\"],
    ["flags", "count=100", "count=100;"],
    ["flags", "count=100", "count= 100"],
    ["flags", "count=100", "count=100 \\\n  --ca-file=/ca.crt"],
    ["flags", "  --name=a \\\n", "  --name=a \\\n  --wal-dir=/wal \\\n"],
    ["flags", "peer-urls=http://10.0.0.1", "peer-urls=http://10.0.0.2"],
    ["flags", "client-urls=http://10.0.0.1:2379", "client-urls=http://10.0.0.1:2397"],
    [
      "flags",
      "  --advertise-client-urls=http://10.0.0.1:2379 \\\n",
      "  -advertise-clients-urls=http://10.0.0.1:2379 \\\n",
    ],
    ["flags", "ExecStart", "ExecStrat"],
    ["variables", "ETCD_DATA_DIR", "ETCD_DATADIR"],
    ["variables", "ETCD_DATA_DIR", "export ETCD_DATA_DIR"],
    ["variables", "/var/lib/etcd", "/var/lib/etcd # moved"],
    ["variables", "/var/lib/etcd", "/var/lib/etcd\u00a0"],
    ["variables", "/var/lib/etcd\n", "/var/lib/etcd\nETCD_DATA_DIR=/var/lib/etcd/default\n"],
    ["variables", "LISTEN_PEER_URLS=http", "LISTEN_PEER_URLS=htp"],
    ["variables", "EnvironmentFile", "EnviromentFile"],
    ["file", "data-dir: ", "data-dir:"],
    ["file", "data-dir: ", " data-dir: "],
    ["file", "data-dir: ", "data_dir: "],
    ["file", "count: 100", 'count: "100"'],
    ["file", "--config-file", "--config-fiel"],
    ["pod", "--data-dir", "--datadir"],
    ["pod", "    - --name=a\n", "    - --name=a\n    - --ca-file=/ca.crt\n"],
  ])("%s with %j as %j", (form, old, text) => {
    const trimmed = (files: Files): string => Object.values(files).join().replaceAll(/ +$/gm, "");
    expect(trimmed(afterAdvice(spoilt(form, old, text)))).toBe(trimmed(sound[form]));
  });
});

it("CentOS's flags go, and its variables stay", () => {
  const command = String.raw`/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd --name=\"@{ETCD_NAME}\" --data-dir=\"@{ETCD_DATA_DIR}\""`;
  const files = spoilt("variables", "ExecStart=/usr/bin/etcd", `ExecStart=${command.replaceAll("@", "$")}`);
  expect(adviceFor(files, { starts: [] })).toEqual([
    `in line 3 of ${unit}, delete '--name=\\"\${ETCD_NAME}\\"'`,
    `in line 3 of ${unit}, delete '--data-dir=\\"\${ETCD_DATA_DIR}\\"'`,
  ]);
});

it("of a flag and its variable, the one stays that leads to the data", () => {
  const files = spoilt("variables", "/usr/bin/etcd", "/usr/bin/etcd --data-dir=/data");
  expect(adviceFor(files)).toEqual([`in line 3 of ${unit}, delete --data-dir=/data`]);
});

it("several mistakes get their edits at once, from the last line to the first", () => {
  const files = {
    [unit]: sound.flags[unit].replace("--name", "--nmae").replace("count=100", "count=1e2x \\\n  --enable-v2"),
  };
  expect(adviceFor(files, { version: "3.6.16", starts: [startWith(settings)] })).toEqual([
    `delete line 10 of ${unit}`,
    `in line 9 of ${unit}, delete '\\'`,
    `in line 9 of ${unit}, replace --snapshot-count=1e2x with --snapshot-count=100`,
    `in line 3 of ${unit}, replace --nmae with --name`,
  ]);
});

it.each([
  [
    "3.7.3",
    "--experimental-compaction-batch-limit=5",
    "replace --experimental-compaction-batch-limit with --compaction-batch-limit",
  ],
  [
    "3.7.3",
    "--experimental-initial-corrupt-check",
    "replace --experimental-initial-corrupt-check with --feature-gates=InitialCorruptCheck=true",
  ],
  ["3.5.30", "--quota-backend-bytes=8GiB", "replace --quota-backend-bytes=8GiB with --quota-backend-bytes=8589934592"],
])("on %s, %s keeps its meaning", (version, flag, edit) => {
  expect(adviceFor(spoilt("flags", "--snapshot-count=100", flag), { version })).toEqual([
    `in line 9 of ${unit}, ${edit}`,
  ]);
});

it("a setting that was removed comes back in the form of the others", () => {
  expect(adviceFor(spoilt("variables", "ETCD_DATA_DIR=/var/lib/etcd\n", ""))).toEqual([
    `before line 1 of ${variables}, add the line ETCD_DATA_DIR=/var/lib/etcd`,
  ]);
});

it("a drop-in's command gets the line that clears the unit's", () => {
  const files = { ...sound.variables, [dropIn]: "[Service]\nExecStart=/usr/bin/etcd --log-level=debug\n" };
  expect(adviceFor(files)).toEqual([`before line 2 of ${dropIn}, add the line ExecStart=`]);
});

it("a lost quote is mended without a word of a secret", () => {
  const files = spoilt("variables", "ETCD_DATA_DIR", 'ETCD_ROOT_PASSWORD="hunter2\nTOKEN=hunter3\nETCD_DATA_DIR');
  expect(adviceFor(files)).toEqual([`at the end of line 2 of ${variables}, add '"'`]);
  expect(JSON.stringify(tryEdits(trialOf(files)))).not.toContain("hunter");
});

it("a value that nothing shows is left to the operator, with its line", () => {
  expect(adviceFor(spoilt("flags", "count=100", "count=many"), { starts: [] })).toEqual([
    `in line 9 of ${unit}, correct snapshot-count`,
  ]);
});

it("no protection is deleted to make etcd start", () => {
  expect(adviceFor(spoilt("flags", "snapshot-count=100", "client-cert-auth=please"))).toEqual([
    `in line 9 of ${unit}, correct client-cert-auth`,
  ]);
});

it("a line that never had an effect is left alone beside another mistake", () => {
  const files = spoilt("variables", "ETCD_DATA_DIR", "ETCD_PORT=2379\nETCD_MAX_WAL=1\nETCD_DATA_DRI");
  expect(adviceFor(files, { starts: [] })).toEqual([
    `in line 4 of ${variables}, replace ETCD_DATA_DRI with ETCD_DATA_DIR`,
  ]);
});

it("no edit brings force-new-cluster into force", () => {
  const files = spoilt("flags", "--snapshot-count=100", "--force-new-clustr");
  expect(adviceFor(files).join()).not.toContain("--force-new-cluster");
});

describe("no edit is advised", () => {
  const moved = { data: "/data", wal: undefined };
  const elsewhere = spoilt("flags", "/var/lib/etcd", "/data");
  const bothPlaces = (memberId: string): Trial["places"] => [
    ...trialOf({}).places,
    { directories: moved, data: { ...ownData, memberId }, databaseBytes: 32_768 },
  ];

  it("where the host has lost its address", () => {
    expect(tryEdits(trialOf(sound.flags, { addresses: ["127.0.0.1", "10.0.0.9"] }))).toBeUndefined();
  });

  it("where a file of the last good start is lost, although a similar one exists", () => {
    const files = spoilt("flags", "--snapshot-count=100", "--peer-cert-file=/tls/a.crt");
    const starts = [startWith({ ...goodSettings, "peer-cert-file": "/tls/a.crt" })];
    expect(tryEdits(trialOf(files, { starts, hasFile: { "/tls/a.crt": false, "/tls/b.crt": true } }))).toBeUndefined();
  });

  it("where the data was copied to the new directory", () => {
    expect(tryEdits(trialOf(elsewhere, { places: bothPlaces("a1") }))).toBeUndefined();
  });

  it("where the member was rebuilt in a new directory, and the old data is of a former member", () => {
    const starts = [
      startWith(goodSettings),
      startWith({ ...goodSettings, "data-dir": "/data" }, { isOnNewData: true }),
    ];
    const listed = ["a2", "b1", "c1"].map((id) => ({ id, name: id.charAt(0), peerUrls: ["http://10.0.0.1:2380"] }));
    expect(tryEdits(trialOf(elsewhere, { starts, listed, places: bothPlaces("a2") }))).toBeUndefined();
  });

  it("where the member has joined on the new directory, and got the keys of the others", () => {
    const joined = startWith(
      { ...goodSettings, "data-dir": "/data", "initial-cluster-state": "existing" },
      { isOnNewData: true },
    );
    expect(
      tryEdits(trialOf(elsewhere, { starts: [startWith(goodSettings), joined], places: bothPlaces("a1") })),
    ).toBeUndefined();
  });

  it("where the member listens at a new peer URL that it also advertises", () => {
    expect(tryEdits(trialOf({ [unit]: sound.flags[unit].replaceAll("2380", "2390") }))).toBeUndefined();
  });

  it("for a flag that quorate does not know, and with which this version has served", () => {
    const starts = [startWith({ ...goodSettings, "brand-new-option": "1" })];
    expect(tryEdits(trialOf(spoilt("flags", "snapshot-count=100", "brand-new-option=1"), { starts }))).toBeUndefined();
  });
});

it("a member that has served on new data is led back, and the new data is named", () => {
  const starts = [startWith(goodSettings), startWith({ ...goodSettings, "data-dir": "/data" }, { isOnNewData: true })];
  const places = [
    ...trialOf({}).places,
    { directories: { data: "/data", wal: undefined }, data: ownData, databaseBytes: 32_768 },
  ];
  const tried = tryEdits(trialOf(spoilt("flags", "/var/lib/etcd", "/data"), { starts, places }));
  expect([stepsOf(tried), tried?.leaves]).toEqual([
    [`in line 4 of ${unit}, replace --data-dir=/data with --data-dir=/var/lib/etcd`],
    "/data",
  ]);
});

it.each([undefined, 32_768])(
  "a WAL of its own does not make another directory with a database of %s the data",
  (databaseBytes) => {
    const starts = [startWith({ ...goodSettings, "wal-dir": "/wal" })];
    const places = [
      { directories: { data: "/var/lib/etcd", wal: "/wal" }, data: ownData, databaseBytes: 32_768 },
      { directories: { data: "/data", wal: "/wal" }, data: ownData, databaseBytes },
    ];
    expect(adviceFor(spoilt("flags", "/var/lib/etcd", "/data --wal-dir=/wal"), { starts, places })).toEqual([
      `in line 4 of ${unit}, replace --data-dir=/data with --data-dir=/var/lib/etcd`,
    ]);
  },
);

it("a value with which the same version has served is no mistake, whatever quorate believes of its flag", () => {
  const settings = { ...goodSettings, "pre-vote": "maybe" };
  const flags = Object.entries(settings).map(([flag, value]) => `--${flag}=${value}`);
  const texts = { [unit]: `[Service]\nExecStart=/usr/bin/etcd ${flags.join(" ")}\n` };
  expect(tryEdits(trialOf(texts))?.mistakes).toMatchObject([{ kind: "value" }]);
  expect(tryEdits(trialOf(texts, { starts: [startWith(settings)] }))).toBeUndefined();
});
