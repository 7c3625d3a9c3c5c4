/** Replaces "no quorum" with its real cause, for a command that uses only the members' API. */
import type { Spec } from "../../cluster-file/spec.js";
import { QuorateError } from "../../base/errors/errors.js";
import { explainCauses } from "../../engine/observe/causes/explain.js";
import { findConnectionCauses } from "../../engine/observe/causes/find-causes.js";
import { evidenceFrom } from "../../engine/observe/causes/gather.js";
import { observeEndpoint, perMember } from "../../engine/observe/observe.js";
import type { World } from "../../world/world.js";

/** Milliseconds per request: the members have had their time, and a refusal comes at once. */
const deadline = 2_000;

/** @returns the error to report; the same one unless it is E_NO_QUORUM and a cause is found */
export async function explainSilence(
  error: unknown,
  spec: Spec,
  api: Pick<World, "cluster" | "authority" | "clock">,
): Promise<unknown> {
  if (!(error instanceof QuorateError) || error.code !== "E_NO_QUORUM") return error;
  const etcd = await perMember(spec.members, ({ client }) => observeEndpoint(api.cluster.member(client.url), deadline));
  const causes = findConnectionCauses(await evidenceFrom(spec, api, { at: api.clock.now(), hosts: {}, etcd }));
  if (causes.length === 0) return error;
  const { text, next } = explainCauses(causes, "");
  const isExpired = causes.some(({ id }) => id === "ca-expired" || id === "certificate-expired");
  return new QuorateError(isExpired ? "E_CERT_EXPIRED" : "E_NOT_SERVING", `${error.message}. ${text}`, { next });
}
