/** What `docker compose` was given. The paths are on the engine's machine. */
export interface ComposeProject {
  readonly name: string;
  readonly directory: string;
  readonly files: readonly string[];
  readonly envFiles: readonly string[];
}
