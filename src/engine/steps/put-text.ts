import type { HostAction, OwnedPath } from "../../adapters/host/host.js";
import { sha256Of } from "../../base/files/digest.js";

export interface TextFile extends OwnedPath {
  readonly text: string;
  readonly isSecret?: true;
}

export const putText = ({ path, mode, text, owner, group, isSecret }: TextFile): HostAction => ({
  ...{ do: "put-file", path, mode, owner, group, sha256: sha256Of(text) },
  ...(isSecret && { isSecret }),
  bytes: async () => new TextEncoder().encode(text),
});
