/** Runs a build on the operator's machine of a lab, with a workspace as its directory and home. */
import { copyFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Ended } from "../support/ended.ts";
import type { Place } from "../harness/drivers/containers.ts";
import { clients } from "../recovery/real-clients.ts";
import { checkout } from "./releases.ts";
import type { Workspace } from "./workspace.ts";

/** The script of today's command line. */
export const today: string = join(checkout, "dist/cli/main.js");

export function optionsFor(place: Place, workspace: Workspace, more: object = {}) {
  const env: Record<string, string> = { ...workspace.env, ...more };
  const { KUBECONFIG, KUBECACHEDIR = "" } = place.env;
  if (KUBECONFIG !== undefined) {
    // Records name the kubeconfig by its path.
    copyFileSync(KUBECONFIG, workspace.at("kubeconfig"));
    const PATH = `${env["PATH"]}:${dirname(clients.kubectl)}`;
    Object.assign(env, { KUBECONFIG: workspace.at("kubeconfig"), KUBECACHEDIR, PATH });
  }
  return { cwd: workspace.folder, timeout: 300_000, env };
}

/** @param argv those of Node, without the flag that selects the cluster @param more variables */
export const runFor = (place: Place, workspace: Workspace, argv: readonly string[], more?: object): Promise<Ended> =>
  place.lab.run([process.execPath, ...argv, ...place.operatorWords], optionsFor(place, workspace, more));
