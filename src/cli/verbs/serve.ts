/** `quorate serve`: one resident process that observes clusters, runs their schedules, notifies, and serves a page. */
import { existsSync } from "node:fs";
import { Option } from "commander";
import { QuorateError } from "../../base/errors/errors.ts";
import { readAudit } from "../../serve/web/audit.ts";
import { auditFileOf } from "../../serve/web/serve.ts";
import { withoutAccess } from "../../world/access.ts";
import { declareConnection } from "../connection/flags.ts";
import { declareSecrets } from "../secrets.ts";
import { runInForeground } from "../serve/foreground.ts";
import { install } from "../serve/install.ts";
import { configure, type ServeOptions } from "../serve/options.ts";
import { pauseOrResume } from "../serve/pause.ts";
import { exit, type Session } from "../session.ts";
import { declareVault } from "../vault-options.ts";
import { examples, seconds, underHeading, type Verb } from "../verb.ts";

export const verb: Verb = {
  declare(command) {
    const ofUnit = (flag: string, text: string): Option => new Option(flag, text).implies({ install: true });
    command
      .argument("[clusters...]", "cluster files and connection files, or directories of them")
      .option("--config <path>", "the configuration; default: serve.yaml, if it exists")
      .option("--listen <address>", "ADDRESS:PORT or PORT; default: 127.0.0.1:9379")
      .option("--open", "open the page in a browser, signed in")
      .option("--audit", "check the audit trail for changed or missing lines, and exit");
    underHeading(command, "Run as a service", () =>
      command
        .addOption(new Option("--install", "run it as a hardened systemd unit").conflicts(["open", "audit"]))
        .addOption(ofUnit("--dry-run", "with --install: only print the unit"))
        .addOption(ofUnit("--show", "with --install: only show the state of the unit").conflicts(["remove", "dryRun"]))
        .addOption(ofUnit("--remove", "with --install: stop and remove the unit").conflicts("dryRun")),
    );
    const ofPause = (flag: string, text: string): Option =>
      new Option(flag, text).conflicts(["install", "open", "audit"]);
    underHeading(command, "Healing", () =>
      command
        .addOption(ofPause("--pause", "pause healing for maintenance, and exit"))
        .addOption(
          ofPause("--for <time>", "with --pause: resume after this time, at most 1d")
            .argParser(seconds)
            .implies({ pause: true }),
        )
        .addOption(ofPause("--resume", "end the pause, and exit").conflicts(["pause", "for"])),
    );
    declareSecrets(command, { ca: "use" });
    declareConnection(command);
    declareVault(command, { vault: false });
    examples(command, [
      ["quorate serve --open", "the page of cluster.yaml"],
      ["quorate serve clusters/", "every cluster file in a directory"],
      ["quorate serve --endpoints 127.0.0.1:2379", "any etcd, without what needs its hosts"],
      ["quorate serve --pause --for 2h", "no healing during maintenance"],
      ["sudo quorate serve --install", "keep it running, also after a reboot"],
    ]);
  },

  async run(session, clusters, options: ServeOptions) {
    const configured = configure(session, clusters, options);
    if (options.install === true) return install(session, configured, options);
    if (options.pause === true || options.resume === true) return pauseOrResume(session, configured, options);
    if (options.audit === true) return checkAudit(session, auditFileOf(configured.config));
    // Each of its runs has an access of its own.
    return withoutAccess(() => runInForeground(session, configured, options));
  },
};

async function checkAudit(session: Session, file: string): Promise<number> {
  if (!existsSync(file))
    throw new QuorateError("E_NO_FILE", `there is no audit trail ${file}`, {
      next: "use the --config and --listen of the running `quorate serve`",
    });
  const { lines, head, breaks } = await readAudit(file);
  if (breaks.length > 0)
    throw new QuorateError(
      "E_AUDIT",
      `the audit trail was altered or cut before line ${breaks.slice(0, 10).join(", ")}`,
      {
        ...{ where: file, line: breaks[0], next: "find out who changed the file" },
      },
    );
  session.answer({ file, lines, head });
  session.print(
    file,
    `Each of its ${lines} lines follows the one before. The last has the digest ${head.slice(0, 16)}.`,
  );
  return exit.done;
}
