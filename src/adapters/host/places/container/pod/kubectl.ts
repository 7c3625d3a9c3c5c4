/** The operator's own kubectl, so that every way to log in works. */
import { QuorateError } from "../../../../../base/errors/errors.ts";
import { jsonIn } from "../../../../../base/files/json.ts";
import type { KubectlAccess } from "../../../../../cluster-file/workload.ts";
import { missing, runProgram } from "../program.ts";

export class Kubectl {
  /** The program, with the flags that every call needs. */
  readonly argv: readonly string[];
  readonly access: KubectlAccess;
  readonly namespace: string | undefined;
  readonly env: NodeJS.ProcessEnv;

  /** @param namespace undefined: that of the context */
  constructor(access: KubectlAccess, namespace: string | undefined, env: NodeJS.ProcessEnv) {
    this.access = access;
    this.namespace = namespace;
    this.env = env;
    const flags = { context: access.context, kubeconfig: access.kubeconfig, namespace };
    const words = Object.entries(flags).flatMap(([flag, value]) => (value === undefined ? [] : [`--${flag}=${value}`]));
    this.argv = ["kubectl", ...words];
  }

  /** @returns its output @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED */
  async run(args: readonly string[], input?: string): Promise<string> {
    const { status, stdout, stderr } = await runProgram([...this.argv, ...args], this.env, input);
    if (status === 0) return stdout.toString("utf8");
    if (status !== missing) throw kubectlFailure(args[0] ?? "", stderr);
    throw new QuorateError("E_CONTAINER", "there is no kubectl on PATH", { next: "install kubectl" });
  }

  /** @returns its output; undefined when such an object exists already */
  async create(manifest: object, flags: readonly string[] = []): Promise<string | undefined> {
    try {
      return await this.run(["create", "--validate=false", "--filename=-", ...flags], JSON.stringify(manifest));
    } catch (error) {
      if (error instanceof QuorateError && error.details.found?.includes("AlreadyExists") === true) return undefined;
      throw error;
    }
  }

  /** `kubectl get`. Objects that do not exist are left out. */
  async get<T>(...args: readonly string[]): Promise<T[]> {
    const output = await this.run(["get", "--output=json", "--ignore-not-found", ...args]);
    if (output.trim() === "") return [];
    const answer = jsonIn(output) as { readonly items?: T[]; readonly metadata?: object } | null | undefined;
    if (answer?.items !== undefined) return answer.items;
    if (answer?.metadata !== undefined) return [answer as T];
    // The output may be that of a Secret, so it is not quoted.
    throw new QuorateError("E_CONTAINER", "`kubectl get` has not printed Kubernetes' objects");
  }
}

const denial = /cannot (\w+) resource "([^"]+)" in API group "([^"]*)"(?: in the namespace "([^"]+)")?/;

/** What the API server has answered, in one line: the answer of an admission webhook may have several. */
export const serverAnswerIn = (stderr: string): string | undefined =>
  /^(?:Error from server|The .+ is invalid).*/ms.exec(stderr)?.[0].replace(/\s+/g, " ").trim();

/** kubectl gives the API server's status only as text. */
export function kubectlFailure(verb: string, stderr: string): QuorateError {
  const found = (serverAnswerIn(stderr) ?? stderr.trim().split("\n").at(-1))?.slice(0, 2_000);
  const [, denied, resource, group, namespace] = denial.exec(stderr) ?? [];
  if (denied === undefined) return new QuorateError("E_CONTAINER", `\`kubectl ${verb}\` has failed`, { found });
  // A stream needs `get` as a WebSocket, and `create` as SPDY.
  const verbs = /\/(?:exec|portforward)$/.test(resource ?? "") ? "get, create" : denied;
  const rule = `{apiGroups: ["${group}"], resources: [${resource}], verbs: [${verbs}]}`;
  const role = namespace === undefined ? "a ClusterRole" : `a Role in ${namespace}`;
  return new QuorateError("E_CONTAINER_DENIED", `Kubernetes does not let this user ${denied} ${resource}`, {
    found,
    next: `ask for ${role} with the rule ${rule}`,
  });
}
