/** A member's files as a trial gets them, read as on a host. Edits are made by the generator's operator, from their words. */
import type { DataFact, UnitFact } from "../../../src/adapters/host/host.ts";
import type { LoggedStart } from "../../../src/engine/observe/settings/reading.ts";
import type { DefinitionFile, FileForm } from "../../../src/engine/observe/settings/edits/in-memory.ts";
import type { PastStart, Trial } from "../../../src/engine/observe/settings/edits/trial.ts";
import type { TriedEdits } from "../../../src/engine/observe/settings/edits/tried.ts";
import { tryEdits } from "../../../src/engine/observe/settings/edits/try-edits.ts";
import type { Settings } from "../../../src/engine/observe/settings/values.ts";
import { definitionOn } from "../../../src/jobs/connect/discovery/definitions.ts";
import type { Supervisor } from "../../../src/jobs/connect/discovery/discovered-member.ts";
import { instructionsFor } from "../../../src/platforms/instructions.ts";
import { afterStep } from "../../repairs/mistakes/edits.ts";
import type { Files } from "../../repairs/mistakes/spoil.ts";

export const unit = "/etc/systemd/system/etcd.service";
export const dropIn = "/etc/systemd/system/etcd.service.d/override.conf";
export const variables = "/etc/etcd/etcd.env";
export const configuration = "/etc/etcd/etcd.yml";
export const manifest = "/etc/kubernetes/manifests/etcd.yaml";

const forms: Readonly<Record<string, FileForm>> = {
  [variables]: "variables",
  [configuration]: "configuration",
  [manifest]: "manifest",
};

export const ownData = { kind: "member", clusterId: "c1", memberId: "a1" } satisfies DataFact;

export const goodSettings: Settings = {
  name: "a",
  "data-dir": "/var/lib/etcd",
  "listen-client-urls": "http://10.0.0.1:2379",
  "advertise-client-urls": "http://10.0.0.1:2379",
  "listen-peer-urls": "http://10.0.0.1:2380",
  "initial-advertise-peer-urls": "http://10.0.0.1:2380",
};

export function startWith(stated: Settings, outcome: Partial<PastStart> = {}): PastStart {
  const words = ["etcd", ...Object.entries(stated).map(([flag, value]) => `--${flag}=${value}`)];
  const logged: LoggedStart = {
    arguments: words,
    environment: {},
    configurationFile: undefined,
    stated,
    version: "3.5.30",
  };
  return { logged, hasServed: true, isOnNewData: false, ...outcome };
}

/** By default it is one of three members, whose last start has had `goodSettings`. */
export function trialOf(texts: Files, more: Partial<Trial> = {}): Trial {
  const dropIns = dropIn in texts ? [dropIn] : [];
  const fact: UnitFact = {
    path: unit,
    dropIns,
    user: "etcd",
    group: "etcd",
    enabled: true,
    output: "journal",
    openFiles: 65_536,
    memoryMax: undefined,
    type: "notify",
    restart: "on-failure",
  };
  const supervisor: Supervisor =
    manifest in texts ? { kind: "static-pod", path: manifest } : { kind: "unit", name: "etcd", fact };
  return {
    files: Object.entries(texts).map(([path, text]): DefinitionFile => ({ path, text, form: forms[path] ?? "unit" })),
    read(files) {
      const read = definitionOn(supervisor, Object.fromEntries(files.map(({ path, text }) => [path, text])), undefined);
      return { definition: read.definition, mounts: read.mounts, missingFile: read.environmentFault?.path };
    },
    version: "3.5.30",
    starts: [startWith(goodSettings)],
    addresses: ["127.0.0.1", "10.0.0.1"],
    hasFile: {},
    places: [{ directories: { data: "/var/lib/etcd", wal: undefined }, data: ownData, databaseBytes: 32_768 }],
    listed: ["a", "b", "c"].map((name, index) => ({
      id: `${name}1`,
      name,
      peerUrls: [`http://10.0.0.${index + 1}:2380`],
    })),
    ...more,
  };
}

export function stepsOf(tried: TriedEdits | undefined): string[] {
  const site = { access: "connection", quorateWords: [], members: [] } as const;
  const { steps } = instructionsFor([{ kind: "edit-files", member: "a", edits: tried?.edits ?? [] }], site);
  return steps.map(({ text }) => text.replace("on the host of a, ", ""));
}

/** @throws Error when a step is no exact edit */
export const afterAdvice = (texts: Files, more: Partial<Trial> = {}, what = ""): Files =>
  stepsOf(tryEdits(trialOf(texts, more))).reduce((files, step) => {
    const edited = afterStep(files, step);
    if (edited === undefined) throw new Error(`no exact edit: ${step} ${what}`);
    return edited;
  }, texts);
