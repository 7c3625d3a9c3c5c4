/** What the reader of a unit, a container or a pod has found. Paths are those that etcd sees. Types only. */
import type { Command, Flags } from "../flags.ts";
import type { Scripts } from "../start-script.ts";
import type { Settings } from "./values.ts";

export interface SettingsReading {
  /** undefined when it was not read, or nothing would start the member again. */
  readonly definition: Definition | undefined;
  readonly isRunning: boolean;
  /** Only a reader on the member's machine sees it. */
  readonly process?: SeenProcess | undefined;
  readonly logged?: LoggedStart | undefined;
  /** @returns undefined for a file that was not read */
  readonly fileAt: (path: string) => string | undefined;
}

/** What the next start runs: etcd itself, or a script. */
export interface Definition extends Command {
  readonly workingDirectory?: string | undefined;
  readonly scripts?: Scripts | undefined;
  /** A script that was not read may stand before the command, and change its variables. */
  readonly hasUnreadScript?: boolean | undefined;
  /** An option, or a file with more variables, could not be read. */
  readonly isPartial?: boolean | undefined;
  readonly image?: string | undefined;
}

export interface SeenProcess {
  readonly arguments: Command["arguments"];
  /** Only root and the process's owner can see these two. */
  readonly environment: Command["environment"] | undefined;
  readonly workingDirectory: string | undefined;
}

/** What etcd has logged about one start. */
export interface LoggedStart {
  /** etcd logs them since 3.5. */
  readonly arguments: Command["arguments"] | undefined;
  readonly environment: Command["environment"];
  readonly configurationFile: string | undefined;
  /** The settings that it has reported as in force. Its defaults are among them. */
  readonly stated: Settings;
  /** The address of the default route, where etcd has put that into a URL that it was not given. */
  readonly defaultHost?: string | undefined;
  readonly version: string | undefined;
}

/** The settings of one start, as far as they are known. */
export interface StartSettings {
  readonly flags: Flags;
  /** A flag that is missing is not set, so etcd's default applies. */
  readonly hasAllFlags: boolean;
  readonly workingDirectory: string | undefined;
  readonly configurationFile: string | undefined;
}
