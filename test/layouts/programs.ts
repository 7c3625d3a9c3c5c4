/** The clients' programs, as a layer that all hosts' disks share. */
import { chmodSync, mkdirSync, mkdtempSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { must } from "../lab/execute.ts";
import { clients } from "../recovery/real-clients.ts";
import { builtFromGo } from "../support/built-from-go.ts";

/** Builds the stand-in for flanneld once. @returns its path */
export const needFlanneld = (): string => builtFromGo(join(import.meta.dirname, "flanneld"), "flanneld");

/** @param build a directory that the caller removes */
export async function layerOfClients(build: string): Promise<string> {
  const layer = mkdtempSync(join(build, "layer-"));
  chmodSync(layer, 0o755);
  const directory = join(layer, "usr/local/bin");
  mkdirSync(directory, { recursive: true });
  const paths = [realpathSync(clients.apiServer), needFlanneld(), directory];
  await must(["cp", "-l", ...paths]).catch(() => must(["cp", ...paths]));
  return layer;
}
