/** `init` writes no file that has a problem, so it reports each problem at its input, and not at a line. */
import { QuorateError } from "../../base/errors/errors.js";
import { isLoopback } from "../../cluster-file/address.js";
import type { Draft, DraftMember } from "../../cluster-file/draft.js";
import { quoted } from "../../cluster-file/problem.js";
import { relativePathHint } from "../../cluster-file/rules/references.js";
import type { InitRequest } from "./init.js";

/** @param problem of the text that was made of `draft` */
export function atInput(problem: QuorateError, request: InitRequest, draft: Draft): QuorateError {
  const { code, message, details } = problem;
  const { path = "", expected, found } = details;
  return new QuorateError(code, message.replace(relativePathHint, ""), {
    where: inputOf(path, request, draft),
    path: details.path,
    expected,
    found,
    next: nextStep(problem, draft),
  });
}

/**
 * @param path a field of the cluster file, such as `ssh.port`
 * @returns undefined for a default, which is wrong only because of another problem
 */
function inputOf(path: string, request: InitRequest, draft: Draft): string | undefined {
  const { members = [], hosts, environment = "the environment", caCsr, etcdCsr, caConfig } = request;
  const ofMembers = members.length > 0 ? "--member" : hosts === "local" ? "--count" : environment;
  const inputs: readonly (readonly [field: string, input: string | undefined])[] = [
    ["name", "--name"],
    ["members", ofMembers],
    ["etcd", "--etcd"],
    ["release", "--release-from"],
    ["ssh.user", "--ssh-user"],
    ["ssh.port", "--ssh-port"],
    ["ssh.identity", "--ssh-identity"],
    ["ssh.jump", "--ssh-jump"],
    ["ssh.become", "--become"],
    ["tls.ca", "--ca-cert and --ca-key"],
    ["tls", [caCsr, etcdCsr, caConfig].filter((file) => file !== undefined).join(", ") || undefined],
    ["consumers", environment],
    ...Object.keys(draft.paths ?? {}).map((name) => [`paths.${name}`, environment] as const),
  ];
  return inputs.find(([field]) => path.startsWith(field))?.[1];
}

function nextStep({ code, details }: QuorateError, draft: Draft): string | undefined {
  const members: readonly DraftMember[] = Array.isArray(draft.members) ? draft.members : [];
  const isOfLoopback = members.some(({ address = "" }) => isLoopback(address) && details.found === quoted(address));
  if (code === "E_SPEC_ADDRESS" && isOfLoopback)
    return "name the host's own address, or add --hosts local for a cluster on this machine";
  if (code === "E_SPEC_MEMBERS" && members.length === 1) return "use 3 or 5 members, or add --allow-single";
  if (code === "E_SPEC_MEMBERS" && members.length <= 7) return "use 3 or 5 members, or add --allow-even";
  // The catalogue's advice for this code names a line.
  return details.next ?? (code === "E_SPEC" ? "correct the value, and run the command again" : undefined);
}
