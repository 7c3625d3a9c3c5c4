/** SELinux and fapolicyd may keep a unit from files that the installing command could use. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { ifThere } from "../../base/files/if-there.ts";
import { variableFilesOf, type Job } from "./unit-text.ts";

export interface Confinement {
  readonly isSelinuxEnforced: boolean;
  readonly hasFapolicyd: boolean;
  /** The job's `environmentFile` exists. */
  readonly hasVariables: boolean;
}

export async function confinementOf({ environmentFile }: Job): Promise<Confinement> {
  // A sandbox may hide this file, and a warning is not worth a failed installation.
  const enforce = await ifThere(readFile("/sys/fs/selinux/enforce", "utf8")).catch(() => undefined);
  return {
    isSelinuxEnforced: enforce?.trim() === "1",
    hasFapolicyd: ["/run/fapolicyd.pid", "/run/fapolicyd/fapolicyd.pid"].some((path) => existsSync(path)),
    hasVariables: existsSync(environmentFile),
  };
}

const isInHome = (path: string): boolean => /^\/(?:var\/)?(?:home|root)\//.test(path);

/** Pure. @returns a sentence for each file that the unit is likely to be denied */
export function likelyDenials(job: Job, { isSelinuxEnforced, hasFapolicyd, hasVariables }: Confinement): string[] {
  const [program = ""] = job.command;
  const isConfined = isSelinuxEnforced && job.scope === "system";
  const denials: string[] = [];
  if (isConfined && isInHome(program))
    denials.push(
      `SELinux is likely to keep systemd from running ${program}, which is in a home directory. ` +
        "Install Node and quorate below /usr/local, and run this command again.",
    );
  if (isConfined && hasVariables && isInHome(job.environmentFile))
    denials.push(
      `SELinux is likely to keep systemd from reading ${job.environmentFile}. ` +
        `Copy it to ${variableFilesOf(job).at(-1)}, with mode 0600.`,
    );
  if (hasFapolicyd && !/^\/usr\/s?bin\//.test(program))
    denials.push(
      `fapolicyd is likely to forbid ${program} unless it is from a package. ` +
        "Trust it with `fapolicyd-cli --file add` and `fapolicyd-cli --update`.",
    );
  return denials;
}
