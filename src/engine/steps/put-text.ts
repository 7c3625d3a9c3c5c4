import type { HostAction, OwnedPath } from "../../adapters/host/host.js";
import { sha256Of } from "../../base/files/digest.js";

export interface TextFile extends OwnedPath {
  readonly text: string;
}

export const putText = ({ path, mode, text, owner, group }: TextFile): HostAction => ({
  ...{ do: "put-file", path, mode, owner, group, sha256: sha256Of(text) },
  bytes: async () => new TextEncoder().encode(text),
});
