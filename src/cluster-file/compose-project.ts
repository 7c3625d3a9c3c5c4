/** What `docker compose` was given. The paths are on the engine's machine. */
export interface ComposeProject {
  readonly name: string;
  readonly directory: string;
  readonly files: readonly string[];
  readonly envFiles: readonly string[];
}

/** What tells the members of one project from those of another with its name. */
export interface ProjectPlace {
  /** Stands for the machine. */
  readonly scope: string;
  readonly name: string;
  readonly directories: readonly string[];
  /** The first Compose file of each directory. */
  readonly files: readonly string[];
  /** Those of the members. */
  readonly services: readonly string[];
}
