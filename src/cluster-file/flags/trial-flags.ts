/** The settings of a member with which a throw-away etcd may be started. Pure. */
import { settingValue } from "./kinds.ts";
import { words } from "./lines.ts";

/** They name a path, a listener or another server, or change what the process is. The trial has its own. */
const redirected: ReadonlySet<string> = new Set(
  words(`
    name data-dir wal-dir config-file force-new-cluster next-cluster-version-compatible memory-mlock auth-token
    listen-peer-urls listen-client-urls listen-client-http-urls listen-metrics-urls advertise-client-urls
    log-output log-outputs log-level log-format enable-log-rotation log-rotation-config-json
    auto-tls peer-auto-tls client-cert-auth peer-client-cert-auth enable-distributed-tracing
  `),
);

const redirectedFamily = /^(initial-(advertise|cluster)|discovery|proxy|distributed-tracing-)|-file$/;

export function trialFlags(settings: Readonly<Record<string, string>>): string[] {
  return Object.entries(settings).flatMap(([name, value]) => {
    const plain = name.replace(/^experimental-/, "");
    if (redirected.has(plain) || redirectedFamily.test(plain)) return [];
    // A configuration file may say "yes", which a flag may not.
    return [`--${name}=${/^(yes|no|on|off)$/i.test(value) ? (settingValue(name, value) ?? value) : value}`];
  });
}
