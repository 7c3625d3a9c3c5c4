/** The variables of Bitnami's container → those with which etcd alone has the same settings. Pure. */
import { everyFlag, flagsOf, variableOf, words } from "../../../cluster-file/flags/lines.ts";
import type { Remarks, SecretKey, StartContent, TemplateVariable, Texts } from "./manifests.ts";

export const dataDirectory = "/bitnami/etcd/data";
export const passwordDirectory = "/etc/etcd-root";
export const passwordFile = "password";
const password = "ETCD_ROOT_PASSWORD";

/** Only Bitnami's scripts read these, to bootstrap, to join, to restore, or to call etcdctl. */
const ofScripts: readonly string[] = words(`BITNAMI_DEBUG ALLOW_NONE_AUTHENTICATION ETCD_ON_K8S ETCD_CLUSTER_DOMAIN
  ETCD_START_FROM_SNAPSHOT ETCD_INIT_SNAPSHOT_FILENAME ETCD_INIT_SNAPSHOTS_DIR ETCD_DISASTER_RECOVERY ETCD_SNAPSHOTS_DIR
  ETCD_SNAPSHOT_HISTORY_LIMIT ETCD_DISABLE_PRESTOP ETCD_DISABLE_STORE_MEMBER_ID ETCD_PREUPGRADE_START_DELAY
  ETCD_EXTRA_AUTH_FLAGS`);

/** Where the scripts' defaults are not etcd's. */
const scriptDefaults: Texts = {
  "data-dir": dataDirectory,
  "listen-client-urls": "http://0.0.0.0:2379",
  "advertise-client-urls": "http://127.0.0.1:2379",
};

const flagOf: ReadonlyMap<string, string> = new Map(everyFlag.map((flag) => [variableOf(flag), flag]));

export interface VariablesRequest {
  readonly env: readonly TemplateVariable[];
  readonly content: StartContent;
  /** The settings of a configuration file, beside which etcd has ignored every variable. */
  readonly ofFile: Texts | undefined;
  readonly version: string;
}

/** The list of variables, while it is translated. */
export class Variables {
  /** etcd's flags in the first pod, without dashes. */
  readonly settings: Record<string, string> = {};
  #env: readonly TemplateVariable[];
  readonly #imported: StartContent["imported"];

  constructor({ env, content }: VariablesRequest) {
    this.#env = env;
    this.#imported = content.imported;
  }

  get env(): readonly TemplateVariable[] {
    return this.#env;
  }

  setFlag(flag: string, value: string): void {
    this.settings[flag] = value;
    this.set(variableOf(flag), value);
  }

  /** It keeps its position, since later variables may refer to it. */
  set(name: string, value: string): void {
    const variable = { name, value: value.replaceAll("$", () => "$$") };
    const isThere = this.#env.some((one) => one.name === name);
    this.#env = isThere ? this.#env.map((one) => (one.name === name ? variable : one)) : [...this.#env, variable];
  }

  /** One of `envFrom` can only be made empty, which etcd takes for absent. */
  unset(name: string): void {
    this.#env = this.#env.filter((one) => one.name !== name);
    if (Object.hasOwn(this.#imported, name)) this.set(name, "");
  }

  isReferredTo(name: string): boolean {
    return this.#env.some(({ value }) => value?.includes(`$(${name})`) === true);
  }
}

export function translateVariables(request: VariablesRequest, remarks: Remarks): Variables {
  const { content, ofFile, version } = request;
  const variables = new Variables(request);
  for (const [name, value] of Object.entries(content.variables)) {
    const flag = flagOf.get(name);
    if (flag === undefined) translateOther(name, variables, remarks);
    else if (ofFile !== undefined || flag === "config-file") variables.unset(name);
    else if (value !== "") variables.settings[flag] = value;
  }
  for (const [flag, value] of Object.entries(ofFile ?? scriptDefaults)) {
    if (variables.settings[flag] !== undefined) continue;
    if (flagsOf(version).includes(flag)) variables.setFlag(flag, value);
    else
      remarks.obstacles.push({
        message: `the configuration file has ${flag}, for which etcd ${version} has no variable`,
        next: "remove it from the file",
      });
  }
  for (const name of ["ETCD_DISASTER_RECOVERY", "ETCD_START_FROM_SNAPSHOT"])
    if (/^(?:1|yes|true)$/i.test(content.variables[name] ?? ""))
      remarks.notes.push(`${name} ends: no pod restores a snapshot by itself. A restore by quorate works.`);
  // With `new`, a pod with an empty volume could bootstrap an empty cluster under the same name.
  variables.setFlag("initial-cluster-state", "existing");
  return variables;
}

function translateOther(name: string, variables: Variables, { obstacles, notes }: Remarks): void {
  if (name === password || name === `${password}_FILE`) return;
  const withoutSuffix = name.replace(/_FILE$/, "");
  if (ofScripts.includes(withoutSuffix)) {
    if (!variables.isReferredTo(name)) variables.unset(name);
  } else if (name.startsWith("ETCD_CFG_") || flagOf.has(withoutSuffix))
    obstacles.push({
      message: `only Bitnami's scripts make a setting of the variable ${name}`,
      next: "give that setting by etcd's own variable",
    });
  else if (name.startsWith("ETCD_")) notes.push(`The variable ${name} is kept. It is no setting of etcd.`);
}

/**
 * etcd logs each `ETCD_*` variable that it does not know, with its value. So root's password becomes a file, where
 * quorate still finds it.
 * @returns the key to mount; undefined when there is none
 */
export function movePassword(
  { env, content }: VariablesRequest,
  variables: Variables,
  { obstacles }: Remarks,
): SecretKey | undefined {
  const written = env.findLast(({ name }) => name === password);
  const key = written === undefined ? content.imported[password] : written.valueFrom?.secretKeyRef;
  variables.unset(password);
  if (!content.variables[password]) return undefined;
  if (variables.isReferredTo(password))
    obstacles.push({
      message: `another variable refers to ${password}, which etcd would write to its log`,
      next: "take that variable's value directly from the Secret, with `valueFrom.secretKeyRef`",
    });
  if (key === undefined)
    obstacles.push({
      message: `${password} is not from a Secret, and etcd would write it to its log`,
      next: "put it into a Secret, and name that in the chart's value auth.rbac.existingSecret",
    });
  else variables.set(`${password}_FILE`, `${passwordDirectory}/${passwordFile}`);
  return key;
}
