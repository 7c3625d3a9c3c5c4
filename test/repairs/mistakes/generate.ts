/** The cases of `npm run test:cases -- mistakes`. An ID always gives the same set-up and the same mistakes. Pure. */
import { Dice } from "../../cases/dice.ts";
import type { RepairCase } from "../case.ts";
import { describeTraits, drawnCase as drawnSetUp, plainTraits, withTraits } from "../generate.ts";
import { mistakeKinds, spoil, unitPath, type Files, type MistakeKind, type Spoilt } from "./spoil.ts";

export interface MistakeCase {
  readonly id: string;
  /** Cases with the same one share a cluster. Its fault is never staged. */
  readonly setUp: RepairCase;
  readonly member: string;
  /** Absent in a fixed case. */
  readonly kinds?: readonly MistakeKind[];
}

const casesPerCluster = 5;

/** The sound definitions of the generator of repairs, but with at most three members, and no script that repairs. */
function setUpOf(number: number): RepairCase {
  const drawn = drawnSetUp(1000 + number, "units");
  const members = drawn.members === 5 ? 3 : drawn.members;
  const script = drawn.script === "none" ? "none" : "wrapper";
  return {
    ...drawn,
    members,
    script,
    fault: "database",
    victims: "all",
    client: "idle",
    loss: "power",
    runs: "program",
  };
}

/** The kinds take turns, and every fourth case has a second mistake. */
export function drawnCase(seed: number): MistakeCase {
  const dice = new Dice(`mistakes ${seed}`);
  const setUp = setUpOf(Math.floor((seed - 1) / casesPerCluster));
  const first = mistakeKinds.filter((_, index) => index === seed % mistakeKinds.length);
  const kinds = [...first, ...(seed % 4 === 0 ? [dice.of(mistakeKinds)] : [])];
  return { id: String(seed), setUp, member: `etcd-${dice.below(setUp.members)}`, kinds };
}

const variablesFile = "/etc/etcd/etcd.env";

/** As in the package etcd of CentOS 7, which etcd 3.3 accepted. */
const centOsStart =
  String.raw`ExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) /usr/local/bin/etcd --name=\"$\{ETCD_NAME}\" ` +
  String.raw`--data-dir=\"$\{ETCD_DATA_DIR}\" --listen-client-urls=\"$\{ETCD_LISTEN_CLIENT_URLS}\""`;

const inFile =
  (path: string, old: RegExp, text: string) =>
  (files: Files): Files => ({ ...files, [path]: (files[path] ?? "").replace(old, () => text) });

const alone = "members=1,victims=all,seenFrom=host,version=3.5.30,quirk=shell-start";

const fixed: Readonly<Record<string, { readonly traits: string; readonly spoil: (files: Files) => Files }>> = {
  A17: { traits: alone, spoil: inFile(unitPath, /^ExecStart=.*/m, centOsStart.replaceAll("$\\{", "${")) },
  C12: { traits: "version=3.6.16", spoil: inFile(variablesFile, /$/, "ETCD_WAL_DIR=/var/lib/etcd-log/wal\n") },
  /** The only member serves an empty cluster from etcd's default directory. */
  anew: { traits: alone, spoil: inFile(variablesFile, /ETCD_DATA_DIR/, "ETCD_DATA_DRI") },
  /** The unit runs a container, which gets the file of variables from Docker. */
  container: {
    traits: "members=1,victims=all,version=3.5.30,runs=detached",
    spoil: inFile(variablesFile, /$/, "ETCD_QUOTA_BACKEND_BYTES=8GB\n"),
  },
  /** One mistake hides the other. */
  both: {
    traits: "version=3.7.3,definition=flags",
    spoil: inFile(
      unitPath,
      /--data-dir=.*/,
      "--experimental-initial-corrupt-check=true \\\n  --data-dir=/var/lib/ectd \\",
    ),
  },
};

/** @throws Error when no case has the ID */
export function caseNamed(id: string): MistakeCase {
  if (/^\d+$/.test(id)) return drawnCase(Number(id));
  const traits = fixed[id]?.traits;
  if (traits === undefined) throw new Error(`"${id}" is no seed, and none of ${Object.keys(fixed).join(", ")}`);
  return { id, setUp: withTraits({ id: "plain", ...plainTraits }, traits), member: "etcd-0" };
}

/** @param attempt many mistakes do no harm, and then another one is drawn @returns undefined when there is no other */
export function spoiltFiles({ id, kinds }: MistakeCase, sound: Files, attempt: number): Spoilt | undefined {
  const own = fixed[id];
  if (own !== undefined) return attempt === 0 ? { files: own.spoil(sound), what: id } : undefined;
  const dice = new Dice(`mistakes ${id} ${attempt}`);
  return (kinds ?? []).reduce<Spoilt>(
    (before, kind) => {
      const { files, what } = spoil(before.files, kind, dice);
      return { files, what: [before.what, what].filter(Boolean).join("; ") };
    },
    { files: sound, what: "" },
  );
}

export const describeCase = ({ kinds = [], setUp }: MistakeCase): string =>
  [kinds.join(" + "), describeTraits({ ...setUp, victims: "first" })].filter(Boolean).join(" | ");
