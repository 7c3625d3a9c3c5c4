/**
 * The generator's mistakes, without a lab. `npm run test:cases -- mistakes` lets real etcd judge the same.
 * @module-tag slow
 */
import { expect, it } from "vitest";
import { nextStartAfter } from "../../../src/engine/observe/settings/edits/next-start.ts";
import type { Trial } from "../../../src/engine/observe/settings/edits/trial.ts";
import { hasMistakes, tryEdits } from "../../../src/engine/observe/settings/edits/try-edits.ts";
import { drawnCase, spoiltFiles } from "../../repairs/mistakes/generate.ts";
import type { Files } from "../../repairs/mistakes/spoil.ts";
import { lastBootstrapOf, peerUrlOf, settingsOf, type Layout } from "../../repairs/settings.ts";
import { membersOf } from "../../repairs/case.ts";
import { ownersFilesOf } from "../../repairs/units/owners-files.ts";
import { afterAdvice, configuration, ownData, startWith, trialOf } from "./trials.ts";

const addressOf = (member: string): string => `10.64.3.1${member.at(-1)}`;
const layout: Layout = { hostOf: addressOf, addressOf, dataDirectory: "/var/lib/etcd", tlsDirectory: "/etc/etcd/tls" };

function caseOf(number: number): { sound: Files; spoilt: Files; what: string; around: Partial<Trial> } {
  const one = drawnCase(number);
  const { member } = one;
  const setUp = { ...one.setUp, script: "none", names: "addresses" } as const;
  const settings = settingsOf(setUp, layout, member, lastBootstrapOf(setUp, member));
  const sound = ownersFilesOf(setUp, settings);
  const { files: spoilt = sound, what = "" } = spoiltFiles(one, sound, 0) ?? {};
  const directories = { data: settings["data-dir"] ?? `/var/lib/etcd/${member}.etcd`, wal: settings["wal-dir"] };
  const existing = [...Object.values(settings), ...Object.keys(sound)];
  const served = startWith({ "snapshot-count": "10000", ...settings, "data-dir": directories.data });
  const ofFile = { ...served, logged: { ...served.logged, arguments: ["etcd", "--config-file", configuration] } };
  const start = setUp.definition === "file" ? ofFile : served;
  const around: Partial<Trial> = {
    version: setUp.version,
    starts: [start],
    addresses: ["127.0.0.1", addressOf(member)],
    hasFile: new Proxy({}, { get: (_, path: string) => existing.includes(path) }),
    places: [{ directories, data: { ...ownData, memberId: member }, databaseBytes: 32_768 }],
    listed: membersOf(setUp).map((name) => ({ id: name, name, peerUrls: peerUrlOf(setUp, layout, name).split(",") })),
  };
  return { sound, spoilt, what, around };
}

const numbers = Array.from({ length: 70 }, (_, index) => 1000 + index);

it.each(numbers)("after the advice on mistake %i, the member has its data, and there is no more advice", (number) => {
  const { sound, spoilt, what, around } = caseOf(number);
  expect(tryEdits(trialOf(sound, around)), "the sound files").toBeUndefined();
  const mended = trialOf(afterAdvice(spoilt, around, what), around);
  expect(tryEdits(mended), what).toBeUndefined();
  expect(nextStartAfter(mended, []).start?.directories, what).toEqual(around.places?.[0]?.directories);
  expect(hasMistakes(mended), what).toBe(false);
});
