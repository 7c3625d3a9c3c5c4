/** Which settings a refusal of etcd is about. Many of its messages name none, or only a field of its source. */
import { everyFlag, variableOf } from "../../../../../cluster-file/flags/lines.ts";
import type { LineFacts, LogLine } from "../pattern.ts";
import { textOf } from "./reading.ts";

/** The first that matches decides. Every flag here has the same name in all versions that have the message. */
const unnamed: readonly (readonly [RegExp, ...string[]])[] = [
  [/TLS cipher suite|TLSInfo\.CipherSuites/, "cipher-suites"],
  [/cipher suites cannot be configured/, "cipher-suites", "tls-min-version"],
  [/min version .* is greater than max version/, "tls-min-version", "tls-max-version"],
  [/couldn't find local name/, "name", "initial-cluster"],
  [/initial cluster (?:unset|\S.* has duplicate url)|setting up initial cluster|identical ID/, "initial-cluster"],
  [/unexpected clusterState/, "initial-cluster-state"],
  [/discovery URL should not be set/, "initial-cluster-state"],
  [/expected IP in URL for binding/, "listen-peer-urls", "listen-client-urls"],
  [/CompactionRetention/, "auto-compaction-retention"],
  [/compaction[- ]mode/, "auto-compaction-mode"],
  [/invalid auth options/, "auth-token"],
  [/selfSignedCertValidity/, "self-signed-cert-validity"],
  [/ClientKeyFile and ClientCertFile/, "client-cert-file", "peer-client-cert-file"],
  [/AllowedCNs? and AllowedHostname/, "peer-cert-allowed-cn", "peer-cert-allowed-hostname"],
  [/unknown logger option/, "logger"],
  [/multi logoutput|can't find journal|unknown log-output/, "log-outputs"],
  [/log rotation config/, "log-rotation-config-json"],
  [/unrecognized feature gate|missing bool value for|(?:enabling|cannot set) feature gate/, "feature-gates"],
  [/setting up advertise-peer-urls/, "advertise-client-urls"],
];

/** Words such as "name" are flags too, so only one with a hyphen counts without the two before it. */
function namedIn(text: string): string[] {
  const words = text.match(/--[a-z][a-z\d-]*|\b[a-z][a-z\d]*(?:-[a-z\d]+)+|\bETCD_[A-Z\d_]+/g) ?? [];
  const flags = words.flatMap(
    (word) => everyFlag.find((flag) => flag === word.replace(/^--/, "") || variableOf(flag) === word) ?? [],
  );
  return [...new Set(flags)];
}

/** The field `settings` has the flags without their hyphens, with spaces between them; it is absent if none is known. */
export function refusedSettings(line: LogLine): LineFacts {
  const text = textOf(line);
  const [, ...meant] = unnamed.find(([message]) => message.test(text)) ?? [];
  const settings = meant.length > 0 ? meant : namedIn(text);
  return settings.length === 0 ? {} : { fields: { settings: settings.join(" ") } };
}
