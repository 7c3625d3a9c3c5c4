/** The values at which etcd exits. `test/settings/edits/refusals.e2e.test.ts` compares them with the real programs. Pure. */
import { lineOf } from "../../../../base/versions/versions.ts";
import { booleanOf } from "../../../../cluster-file/flags/gates.ts";
import { settingKind } from "../../../../cluster-file/flags/kinds.ts";
import { isIPv4, isIPv6 } from "../../../../cluster-file/address.ts";
import { isSwitch } from "../../flags.ts";

const duration = /^[-+]?(?:0|(?:(?:\d+\.?\d*|\.\d+)(?:ns|us|µs|ms|s|m|h))+)$/;
/** Go also reads other bases. */
const whole = /^[-+]?(?:\d[\d_]*|0[xob][\da-f_]+)$/i;

/** etcd takes any value for the other flags that have choices, or checks it only when it is used. */
const choices: Readonly<Record<string, readonly string[]>> = {
  "initial-cluster-state": ["new", "existing"],
  "auto-compaction-mode": ["periodic", "revision"],
  "tls-min-version": ["TLS1.2", "TLS1.3"],
  "tls-max-version": ["TLS1.2", "TLS1.3"],
  "log-level": ["debug", "info", "warn", "warning", "error", "dpanic", "panic", "fatal"],
  logger: ["zap"],
};

export function choicesOf(flag: string): readonly string[] | undefined {
  if (isSwitch(flag)) return ["true", "false"];
  return Object.hasOwn(choices, flag) ? choices[flag] : undefined;
}

export const isNumeric = (flag: string): boolean =>
  ["bytes", "milliseconds", "seconds", "count"].includes(String(settingKind(flag)));

/** @returns what the flag takes, such as "a whole number"; undefined when etcd accepts the value, or may */
export function expectedInPlaceOf(flag: string, value: string, version?: string): string | undefined {
  const line = version && lineOf(version);
  if (flag === "logger" && value === "capnslog") return line === undefined || line === "3.4" ? undefined : "zap";
  if (value.includes("\n") && (flag.endsWith("-urls") || flag.endsWith("-file"))) return "one line";
  if (isSwitch(flag)) return booleanOf(value) === undefined ? "true or false" : undefined;
  if (isNumeric(flag)) return whole.test(value) ? undefined : "a whole number";
  const kind = settingKind(flag);
  if (kind === "duration") return duration.test(value) ? undefined : "a duration, such as 5s";
  if (value === "") return flag === "initial-cluster-state" ? "new or existing" : undefined;
  if (kind === "retention") return /^\d+$/.test(value) || duration.test(value) ? undefined : "a number or a duration";
  const known = choicesOf(flag);
  const isChosen = known?.includes(flag === "log-level" && line !== "3.4" ? value.toLowerCase() : value) !== false;
  if (!isChosen) return `one of ${known.join(", ")}`;
  if (!flag.endsWith("-urls")) return undefined;
  const urls = value.split(",").map((url) => url.trim());
  if (!urls.every(isUrl)) return "URLs of the form http://HOST:PORT or https://HOST:PORT";
  const isBound = /^listen-(?:client|peer|client-http)-urls$/.test(flag);
  return isBound && !urls.every(canBeBound) ? "URLs with an IP address and a port" : undefined;
}

const urlPattern = /^(https?):\/\/(\[[^\]]+\]|[^\s/:?#[\]\\^`{|}]*):(\d*)$/i;

const isUrl = (url: string): boolean => /^unixs?:/.test(url) || urlPattern.test(url);

function canBeBound(url: string): boolean {
  const [, scheme, host = "", port] = urlPattern.exec(url) ?? [];
  if (scheme === undefined) return true;
  return (
    Number(port) < 65_536 && (host === "localhost" || isIPv4(host) || isIPv6(host.slice(1, -1).replace(/%.*/, "")))
  );
}
