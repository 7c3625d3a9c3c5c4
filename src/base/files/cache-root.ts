/** Where quorate keeps what it can get or make again. */
import { homedir } from "node:os";
import { join } from "node:path";

/** Absolute folder: $QUORATE_CACHE, or $XDG_CACHE_HOME/quorate, or ~/.cache/quorate. */
export function cacheRoot(environment: NodeJS.ProcessEnv): string {
  const own = environment["QUORATE_CACHE"];
  if (own !== undefined && own !== "") return own;
  const xdg = environment["XDG_CACHE_HOME"];
  const home = environment["HOME"] ?? homedir();
  return join(xdg !== undefined && xdg.startsWith("/") ? xdg : join(home, ".cache"), "quorate");
}
