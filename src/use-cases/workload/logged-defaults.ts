/** etcd logs its defaults like settings, and these say nothing about the members. Pure. */
import { isIP } from "node:net";
import { addressIn } from "../../cluster-file/any-address.js";
import { defaultPeerUrl } from "../../engine/members/bootstrapped.js";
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

/** For a listener on every address, etcd advertises that of the default route, with http. A script may do the same. */
function isOfDefaultRoute(url: string, logged: Settings, isLeftOut: boolean): boolean {
  const hasIp = url.startsWith("http:") && URL.canParse(url) && isIP(addressIn(url).host) !== 0;
  return hasIp && (isLeftOut || logged["listen-peer-urls"]?.startsWith("https:") === true);
}
