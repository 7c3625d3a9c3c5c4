/** etcd logs its defaults like settings, and these say nothing about the members. Pure. */
import { defaultPeerUrl, mayBeOfDefaultRoute } from "../../engine/members/bootstrapped.js";
import { advertisingFlag } from "../../engine/observe/advertised-peers.js";

type Settings = Readonly<Record<string, string>>;

/** @param isLeftOut the start script is seen to set no peer URL */
export function withoutLoggedDefaults(logged: Settings, isLeftOut: boolean): Settings {
  const url = logged[advertisingFlag] ?? "";
  const defaults = ["", defaultPeerUrl, ...(isOfDefaultRoute(url, logged, isLeftOut) ? [url] : [])];
  const isDefault = (flag: string, value: string): boolean =>
    flag.startsWith("initial-") && defaults.includes(value.replace(/^[^=]*=/, ""));
  return Object.fromEntries(Object.entries(logged).filter(([flag, value]) => !isDefault(flag, value)));
}

/** A script may set the same URL on purpose, but not with http for a listener with TLS. */
function isOfDefaultRoute(url: string, logged: Settings, isLeftOut: boolean): boolean {
  return mayBeOfDefaultRoute(url) && (isLeftOut || logged["listen-peer-urls"]?.startsWith("https:") === true);
}
