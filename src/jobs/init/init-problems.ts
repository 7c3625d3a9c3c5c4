/** `init` writes no file that has a problem, so it reports each problem at its input, and not at a line. */
import { QuorateError } from "../../base/errors/errors.ts";
import { byHand, joined, repeating } from "../../base/errors/advice.ts";
import { generally } from "../../base/errors/instructions.ts";
import type { Advised } from "../../base/errors/remedy.ts";
import { isLoopback } from "../../cluster-file/address.ts";
import type { Draft, DraftMember } from "../../cluster-file/draft.ts";
import type { InitFlags } from "../../cluster-file/init.ts";

/** The flags of `init`, and the files that they name. */
interface Inputs extends InitFlags {
  readonly environment?: string;
  readonly caCsr?: string;
  readonly etcdCsr?: string;
  readonly caConfig?: string;
}

/** @param problem of the text that was made of `draft` */
export function atInput(problem: QuorateError, request: Inputs, draft: Draft): QuorateError {
  const { code, parts, details } = problem;
  const { path = "", expected, found } = details;
  return new QuorateError(
    code,
    { ...parts, aside: undefined },
    {
      where: inputOf(path, request, draft),
      path: details.path,
      expected,
      found,
      ...adviceOn(problem, draft),
    },
  );
}

/**
 * @param path a field of the cluster file, such as `ssh.port`
 * @returns undefined for a default, which is wrong only because of another problem
 */
function inputOf(path: string, request: Inputs, draft: Draft): string | undefined {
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

function adviceOn({ code, details, hasOwnAdvice, advice }: QuorateError, draft: Draft): Advised {
  const members: readonly DraftMember[] = Array.isArray(draft.members) ? draft.members : [];
  const isOfLoopback = members.some(({ address = "" }) => isLoopback(address) && details.value === address);
  if (code === "E_SPEC_ADDRESS" && isOfLoopback)
    return { next: "name the host's own address, or add --hosts local for a cluster on this machine" };
  if (code === "E_SPEC_MEMBERS" && members.length === 1) return { next: "use 3 or 5 members, or add --allow-single" };
  if (code === "E_SPEC_MEMBERS" && members.length <= 7) return { next: "use 3 or 5 members, or add --allow-even" };
  if (hasOwnAdvice) return advice;
  // The catalogue's advice for this code names a line.
  return code === "E_SPEC"
    ? generally(byHand`correct the value`, joined(", and ", repeating`run the command again`))
    : {};
}
