/** Spoils the files of a member as people do. It shares no code with quorate's reading of them. Pure. */
import type { Dice } from "../../cases/dice.ts";

export type Files = Readonly<Record<string, string>>;

export interface Spoilt {
  readonly files: Files;
  /** Such as `typo: "--name=a" -> "--nmae=a"`. */
  readonly what: string;
}

export const unitPath = "/etc/systemd/system/etcd.service";

/** A line with one setting, in its parts. */
interface Setting {
  readonly path: string;
  readonly index: number;
  readonly form: "flag" | "variable" | "key";
  readonly before: string;
  readonly name: string;
  readonly between: string;
  readonly value: string;
  readonly after: string;
}

const patterns = {
  flag: /^(\s*--)([a-z-]+)([= ])([^\s"]+)(.*)$/,
  variable: /^()(ETCD_[A-Z_]+)(=)(.*)()$/,
  key: /^(\s*)([a-z-]+)(: )(.+)()$/,
} as const;

function settingsIn(files: Files): Setting[] {
  return Object.entries(files).flatMap(([path, text]) => {
    const form = path === unitPath ? "flag" : path.endsWith(".yml") ? "key" : "variable";
    return text.split("\n").flatMap((line, index): Setting[] => {
      const [, before = "", name, between = "", value = "", after = ""] = patterns[form].exec(line) ?? [];
      return name === undefined ? [] : [{ path, index, form, before, name, between, value, after }];
    });
  });
}

const lineOf = ({ before, name, between, value, after }: Setting): string => before + name + between + value + after;

const flagOf = ({ name }: Setting): string =>
  name
    .replace(/^ETCD_/, "")
    .toLowerCase()
    .replaceAll("_", "-");

const variableOf = (flag: string): string => `ETCD_${flag.toUpperCase().replaceAll("-", "_")}`;

function withLines(files: Files, setting: Setting, lines: readonly string[]): Spoilt {
  const text = (files[setting.path] ?? "").split("\n").toSpliced(setting.index, 1, ...lines);
  const what = `${JSON.stringify(lineOf(setting))} -> ${JSON.stringify(lines.join("\n"))}`;
  return { files: { ...files, [setting.path]: text.join("\n") }, what };
}

const changed = (files: Files, setting: Setting, change: Partial<Setting>): Spoilt =>
  withLines(files, setting, [lineOf({ ...setting, ...change })]);

/** The other setting comes in the line after it. */
function followed(files: Files, setting: Setting, other: Pick<Setting, "name" | "value">): Spoilt {
  const first = { ...setting, after: setting.form === "flag" ? " \\" : "" };
  return withLines(files, setting, [lineOf(first), lineOf({ ...setting, ...other })]);
}

function mistyped(text: string, dice: Dice): string {
  const at = dice.below(Math.max(1, text.length - 1));
  const [head, one, next, tail] = [text.slice(0, at), text.charAt(at), text.charAt(at + 1), text.slice(at + 2)];
  const neighbour = /\d/.test(one) ? "o" : one === one.toUpperCase() ? "S" : "s";
  return head + dice.of([next + one, next, one + one + next, neighbour + next]) + tail;
}

function otherUrl(value: string, dice: Dice): string {
  const host = dice.of(["10.64.3.77", "192.168.56.10", "127.0.0.1", "10.64.3.14", "localhost"]);
  const ofHost = (): string => value.replace(/\/\/[^:]+/, `//${host}`);
  const ofPort = (): string => value.replace(/:\d+/, `:${dice.of(["2379", "2380", "4001", "7001"])}`);
  const ofScheme = (): string =>
    value.includes("https:") ? value.replace("https:", "http:") : value.replace("http:", "https:");
  return dice.of([ofHost, ofHost, ofHost, ofPort, ofScheme])();
}

/** Flags of other versions, values in other units, and other places. */
const additions: readonly (readonly [string, string])[] = [
  ["enable-v2", "true"],
  ["experimental-initial-corrupt-check", "true"],
  ["experimental-watch-progress-notify-interval", "5s"],
  ["log-output", "stderr"],
  ["debug", "true"],
  ["max-learners", "2"],
  ["ca-file", "/etc/etcd/tls/ca.crt"],
  ["quota-backend-bytes", "8GB"],
  ["auto-compaction-retention", "1d"],
  ["heartbeat-interval", "500"],
  ["snapshot-count", "10k"],
  ["wal-dir", "/var/lib/etcd-log/new"],
  ["wal-dir", "/var/lib/etcd/wal2"],
  ["listen-metrics-urls", "http://0.0.0.0:2379"],
];

type Spoiler = (files: Files, settings: readonly Setting[], dice: Dice) => Spoilt;

const spoilers = {
  typo(files, settings, dice) {
    const setting = dice.of(settings);
    const part = dice.of(["name", "value"] as const);
    return changed(files, setting, { [part]: mistyped(setting[part], dice) });
  },
  "stray character"(files, settings, dice) {
    const setting = dice.of(settings);
    const { before, value, after, between } = setting;
    const ofForm: Partial<Setting>[] = {
      flag: [
        { after: `${after} ` },
        { after: `${after}\\` },
        { after: after.replace(" \\", "") },
        { before: before.replace("--", "–") },
      ],
      variable: [{ before: "export " }, { value: `${value} # new` }],
      key: [{ before: `${before} ` }, { before: "\t" }, { between: ":" }, { between: "=" }],
    }[setting.form];
    const atEnd = { value: value + dice.of([",", ";", ".", "/", ")", "x", "\u00a0"]) };
    return changed(
      files,
      setting,
      dice.of([atEnd, atEnd, { before: `${dice.of(["i", ":"])}${before}` }, { between: `${between} ` }, ...ofForm]),
    );
  },
  "lost quote"(files, settings, dice) {
    const setting = dice.of(settings);
    const { value } = setting;
    return changed(files, setting, {
      value: dice.of([`"${value}`, `"${value}`, `${value}"`, `'${value}`, `“${value}”`]),
    });
  },
  "doubled setting"(files, settings, dice) {
    const setting = dice.of(settings);
    const flag = flagOf(setting);
    const value = flag.endsWith("-urls")
      ? otherUrl(setting.value, dice)
      : flag.endsWith("-dir")
        ? "/var/lib/etcd/default"
        : setting.value;
    if (setting.form === "key" || dice.below(2) === 0) return followed(files, setting, { name: setting.name, value });
    const unit = files[unitPath] ?? "";
    const given = dice.of([setting.value, value]);
    const [old, added] =
      setting.form === "flag"
        ? [/^ExecStart=/m, `Environment=${variableOf(flag)}=${given}\nExecStart=`]
        : [
            /^(ExecStart=.*(?:bin\/etcd|start\.sh))/m,
            `$1 --${flag}=${dice.of([given, `$\{${setting.name}}`]).replace("$", "$$$$")}`,
          ];
    const edited = unit.replace(old, added);
    return {
      files: { ...files, [unitPath]: edited },
      what: `also ${edited.split("\n").find((line) => !unit.split("\n").includes(line))}`,
    };
  },
  "another address"(files, settings, dice) {
    const withUrls = settings.filter((one) => one.value.includes("://"));
    const setting = dice.of(withUrls.length > 0 ? withUrls : settings);
    return changed(files, setting, { value: otherUrl(setting.value, dice) });
  },
  "new flag"(files, settings, dice) {
    const setting = dice.of(
      settings.filter(({ form, before, name }) => (form !== "key" || before === "") && name !== "config-file"),
    );
    const [flag, value] = dice.of(additions);
    return followed(files, setting, { name: setting.form === "variable" ? variableOf(flag) : flag, value });
  },
  "removed flag"(files, settings, dice) {
    const setting = dice.of(settings);
    return withLines(files, setting, dice.below(3) === 0 ? [`#${lineOf(setting)}`] : []);
  },
} satisfies Record<string, Spoiler>;

export type MistakeKind = keyof typeof spoilers;

export const mistakeKinds = Object.keys(spoilers) as readonly MistakeKind[];

export function spoil(files: Files, kind: MistakeKind, dice: Dice): Spoilt {
  const spoilt = spoilers[kind](files, settingsIn(files), dice);
  return { files: spoilt.files, what: `${kind}: ${spoilt.what}` };
}
