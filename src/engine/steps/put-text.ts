import type { HostAction, OwnedPath } from "../../adapters/host/host.ts";
import { sha256Of } from "../../base/files/digest.ts";

export interface TextFile extends OwnedPath {
  readonly text: string;
  readonly isSecret?: true;
}

export const putText = ({ path, mode, text, owner, group, isSecret }: TextFile): HostAction => ({
  ...{ do: "put-file", path, mode, owner, group, sha256: sha256Of(text) },
  ...(isSecret && { isSecret }),
  bytes: async () => new TextEncoder().encode(text),
});
