/** Starts programs that would not notice by themselves that quorate has ended. */
import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";

const untilInputEnds = 'exec 3<&0; { cat <&3; kill $$; } >/dev/null 2>&1 & exec "$@" </dev/null 3<&-';

/** The program runs until its input ends, so it ends with quorate, even when that is killed. */
export const spawnTied = (argv: readonly string[], env: NodeJS.ProcessEnv): ChildProcessWithoutNullStreams =>
  spawn("sh", ["-c", untilInputEnds, "sh", ...argv], { env, detached: true });
