/** Refusals at the start of work that this machine cannot do. Work with endpoints or with files needs none of them. */
import { existsSync } from "node:fs";
import { QuorateError } from "../errors/errors.ts";

/** @param what the subject of "… needs Linux" @throws QuorateError E_NEEDS_LINUX */
export function demandLinux(what: string): void {
  if (process.platform === "linux") return;
  throw new QuorateError("E_NEEDS_LINUX", `${what} needs Linux, and this machine runs ${process.platform}`);
}

/** For work whose scripts run on other machines. @throws QuorateError E_NEEDS_LINUX */
export function demandLinuxOrMac(what: string): void {
  if (process.platform === "linux" || process.platform === "darwin") return;
  throw new QuorateError("E_NEEDS_LINUX", `${what} needs Linux or macOS, and this machine runs ${process.platform}`);
}

/** @param what the subject of "… needs /proc" @throws QuorateError E_NEEDS_LINUX */
export function demandProc(what: string): void {
  demandLinux(what);
  if (existsSync("/proc/self")) return;
  throw new QuorateError("E_NEEDS_LINUX", `${what} needs /proc, which is not mounted here`, { next: "mount /proc" });
}
