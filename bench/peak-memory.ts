/** The peak memory of a Node program, as the kernel has counted it. */

/** Arguments of Node that make it print its own status at its end. */
export const reportingMemory: readonly string[] = [
  "--import",
  `data:text/javascript,import fs from "node:fs";
  process.on("exit", () => fs.writeSync(2, fs.readFileSync("/proc/self/status")))`,
];

export const peakMegabytes = (stderr: string): number =>
  Math.round((Number(/VmHWM:\s*(\d+)/.exec(stderr)?.[1]) * 1024) / 1e6);
