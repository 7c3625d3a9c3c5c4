/** Puts back the files of a listed client that has failed after its restart. */
import { QuorateError } from "../../base/errors/errors.ts";
import { clientNamed } from "../../cluster-file/clients/listed-client.ts";
import { listedClientsOf } from "../observe/clients/observe-client.ts";
import { pathsWrittenBy } from "../steps/deliver-to-client.ts";
import type { RestartClient } from "../steps/restart-client.ts";
import type { HostStageContext } from "./stage-context.ts";
import { waitForEffect } from "./wait.ts";

/** @returns a sentence about the client's files; undefined when the step has written none. Never throws errors of the host. */
export async function putClientBack(step: RestartClient, context: HostStageContext): Promise<string | undefined> {
  const { spec, world, watcher } = context;
  const { member, paths } = step;
  const before = watcher.clientStarts.before(member);
  const written = pathsWrittenBy(step, before?.manifest);
  if (written.length === 0) return undefined;
  if (!step.putsBack) return "It keeps the new files, since the old ones reach no member";
  const client = clientNamed(spec, member);
  const plain = { member, paths, writesCas: false, editsManifest: false, probes: [], relieved: [], putsBack: false };
  const restart: RestartClient = { kind: "restart-client", ...plain };
  watcher.expectClientStart(restart);
  try {
    await listedClientsOf(world)
      .hostOf(client)
      .act([
        { do: "return-client-files", client, paths: written },
        // A start that fails stops the units that are bound to the client.
        { do: "restart-client", client, dependents: before?.dependents ?? [] },
      ]);
  } catch (failure) {
    if (!(failure instanceof QuorateError)) throw failure;
    return `Its old files in ${paths.previous} could not be put back: ${failure.message}`;
  }
  try {
    await waitForEffect(restart, ["listed-client"], context);
    return "It has its old files back, and is ready";
  } catch (failure) {
    if (!(failure instanceof QuorateError)) throw failure;
    return "It has its old files back, and is not ready either";
  }
}
