/** etcd settings: supported by the version, not managed by quorate, not dangerous, and with a valid value. */
import { newestKnownLine } from "../../base/versions/known-versions.ts";
import { isExactVersion } from "../../base/versions/versions.ts";
import { forbiddenFlag } from "../flags/forbidden.ts";
import { settingKind, settingValue, type SettingKind } from "../flags/kinds.ts";
import { linesWith } from "../flags/lines.ts";
import type { SettingProblem } from "../flags/setting-problem.ts";
import { settingsFor, type Translation } from "../flags/translate.ts";
import { durationForms, expectedDuration, expectedSize } from "../quantities.ts";
import { quoted, type Problem } from "../problem.ts";
import { settingText, type Candidate } from "../resolve/resolve.ts";
import { nearest } from "../text/nearest.ts";

export function settings({ file, spec }: Candidate): Problem[] {
  const { version, settings: written = {} } = file.etcd ?? {};
  const known = version !== undefined && isExactVersion(version) ? version : undefined;
  const translation = settingsFor(known ?? `${newestKnownLine}.0`, spec.etcd.settings);
  return Object.entries(written).flatMap(([name, value]) => {
    const text = settingText(value);
    const own = translation.problems.filter((problem) => problem.name === name);
    const judged = [judgeName(name) ?? (known === undefined ? judgeForAny(name, own) : own.map(refusedAs))].flat();
    const spelled = known === undefined ? [] : translation.translated.filter((each) => each.name === name);
    const judgeText = (): Judged | Judged[] => judgeValue(name, text, written) ?? spelled.map(translatedAs(known));
    const problems = judged.length > 0 ? judged : [judgeText()].flat();
    return problems.map((problem) => ({ ...problem, path: ["etcd", "settings", name] }));
  });
}

type Judged = Omit<Problem, "path">;

/** Problems with a setting that do not depend on the version. */
function judgeName(name: string): Judged | undefined {
  const base = { code: "E_SPEC_SETTING", found: quoted(name), atKey: true } as const;
  const forbidden = forbiddenFlag(name);
  if (forbidden !== undefined) {
    const message = `\`${name}\` ${forbidden.why}`;
    const expected = "a setting that is not quorate's own";
    const next = forbidden.instead;
    return { ...base, code: "E_SPEC_FORBIDDEN", message, expected, next };
  }
  if (!name.startsWith("-")) return undefined;
  return {
    ...base,
    message: `\`${name}\` is written with dashes in front`,
    expected: "the flag's name",
    next: `write ${name.replace(/^-+/, "")}`,
  };
}

const refusedAs = ({ name, message, expected, next }: SettingProblem): Judged => ({
  ...{ code: "E_SPEC_SETTING", atKey: true, found: quoted(name) },
  ...{ message, expected, next },
});

const translatedAs =
  (version: string | undefined) =>
  ({ name, from, to, why }: Translation): Judged => ({
    ...{ code: "E_SPEC_SETTING", severity: "warning", atKey: true, found: quoted(name) },
    message:
      to === undefined
        ? `\`${from}\` is not given to etcd ${version}: ${why}`
        : `etcd ${version} gets \`${to}\` instead of \`${from}\`: ${why}`,
    expected: to ?? "no such line",
    next: to === undefined ? "remove the line" : `write \`${to}\``,
  });

/** For a file without a version: a flag of older lines only is a warning. @param problems those in the newest line */
function judgeForAny(name: string, problems: readonly SettingProblem[]): Judged[] {
  if (problems.length === 0) return [];
  const lines = linesWith(name);
  if (lines.length === 0)
    return problems.map((problem) => refusedAs({ ...problem, message: `no version of etcd has a flag \`${name}\`` }));
  return lines.includes(newestKnownLine) ? problems.map(refusedAs) : [onlyOld(name, lines)];
}

const onlyOld = (name: string, lines: readonly string[]): Judged => ({
  code: "E_SPEC_SETTING",
  severity: "warning",
  atKey: true,
  found: quoted(name),
  message: `only etcd ${lines.join(", ")} has the flag \`${name}\`, and the file names no version`,
  expected: "a flag of every line, or a version",
  next: "write `etcd.version`",
});

function judgeValue(name: string, value: string, written: Readonly<Record<string, unknown>>): Judged | undefined {
  const kind = settingKind(name);
  const base = { code: "E_SPEC_SETTING", found: quoted(value) } as const;
  const retention = kind === "retention" && written["auto-compaction-mode"] !== "revision";
  if (retention && /^[1-9]\d*$/.test(value)) {
    const message = `\`${name}: ${value}\` has no unit, and etcd would read it as hours`;
    return {
      ...base,
      message,
      expected: durationForms,
      next: `write ${value}h or ${value}m, or \`auto-compaction-mode: revision\``,
    };
  }
  const judgedAsQuota = name === "quota-backend-bytes" && value.startsWith("-");
  if (judgedAsQuota || (settingValue(name, value) !== undefined && value !== "")) return undefined;
  const expected = kind === undefined ? "a value" : inWords(kind, value);
  const meant = typeof kind === "string" ? undefined : nearest(value, kind ?? []);
  const next = meant && `did you mean \`${meant}\`?`;
  return { ...base, message: `${name} cannot be ${quoted(value)}`, expected, next };
}

function inWords(kind: SettingKind, value: string): string {
  if (typeof kind !== "string") return kind.join(", ");
  if (kind === "bytes") return expectedSize(value);
  if (kind === "flag") return "true or false";
  if (kind === "count") return "a whole number";
  if (kind === "milliseconds") return `${expectedDuration(value)}; a bare number is milliseconds`;
  if (kind === "seconds") return `${expectedDuration(value)}; a bare number is seconds`;
  return expectedDuration(value);
}
