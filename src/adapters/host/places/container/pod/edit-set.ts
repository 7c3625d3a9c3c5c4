/** Reads and changes a StatefulSet for a migration, and keeps the migration's record in a Secret beside it. */
import { count } from "../../../../../base/errors/count.ts";
import { invariant, QuorateError } from "../../../../../base/errors/errors.ts";
import { jsonIn } from "../../../../../base/files/json.ts";
import type { PodPlace } from "../../../../../cluster-file/workload.ts";
import type { Definition, SecretKey } from "../../../../../platforms/bitnami/migration/manifests.ts";
import type {
  CronJobManifest,
  ServiceManifest,
  SetManifest,
} from "../../../../../platforms/bitnami/migration/manifests.ts";
import { isRemovingHook, removalNote } from "../../../../../platforms/bitnami/stop-hook.ts";
import type { SetContent, SetEditor, SetPod, SetReading } from "../set-editor.ts";
import { versionsInImage } from "./image-trial.ts";
import type { Kubectl } from "./kubectl.ts";
import type { Pod, PodContainer, StatefulSet } from "./objects.ts";
import { labels } from "./own-pod.ts";
import { environmentOf, KeyStore, mountedFile } from "./pod-content.ts";
import { isCurrent, podsOfSet } from "./stateful-set.ts";
import type { MemberPod } from "./volume-pod.ts";

/** An old start script may exit once or twice while it waits for its peers. */
const mostRestarts = 3;

/** A file of that name is of an earlier stop, and the hook would overwrite it. */
const blockScript = '[ -d "$1" ] || { rm -f "$1" && mkdir "$1"; }';
const unblockScript = '[ ! -d "$1" ] || rmdir "$1"';

interface Objects {
  readonly set: StatefulSet;
  readonly pods: readonly Pod[];
  readonly record: string | undefined;
}

type AnyObject = Pod & { readonly kind: string; readonly data?: { readonly record?: string } };

export class StatefulSetEditor implements SetEditor {
  readonly recordName: string;
  readonly #kubectl: Kubectl;
  readonly #name: string;
  readonly #place: PodPlace;
  readonly #podNames: readonly string[];

  /** @param places of all members */
  constructor(kubectl: Kubectl, name: string, places: readonly [PodPlace, ...PodPlace[]]) {
    this.recordName = `${name}-quorate-migration`;
    this.#kubectl = kubectl;
    this.#name = name;
    this.#place = places[0];
    this.#podNames = places.map(({ pod }) => pod);
  }

  async read(): Promise<SetReading> {
    const { set, pods, record } = await this.#objects();
    const states = podsOfSet(set).map(({ metadata: { name } }): SetPod => {
      const pod = pods.find(({ metadata }) => metadata.name === name && metadata.deletionTimestamp === undefined);
      const status = pod?.status?.containerStatuses?.find((one) => one.name === this.#place.container);
      const { reason = "", message = reason } = status?.state?.waiting ?? {};
      const restarts = status?.restartCount ?? 0;
      const crashes = restarts >= mostRestarts && status?.state?.running === undefined;
      const cannotStart = /ImagePullBackOff|ImageNeverPull|InvalidImageName/.test(reason);
      return {
        name,
        uid: pod?.metadata.uid,
        isCurrent: pod !== undefined && isCurrent(set, pod),
        isRunning: status?.state?.running !== undefined,
        isReady: pod?.status?.conditions?.some((one) => one.type === "Ready" && one.status === "True") === true,
        failure: cannotStart ? message : crashes ? `it crash-loops, after ${count(restarts, "restart")}` : undefined,
      };
    });
    return { set: set as unknown as SetManifest, pods: states, record };
  }

  async readContent(): Promise<SetContent> {
    const { set, pods } = await this.#objects();
    const [planned] = podsOfSet(set).flatMap((pod) => this.#memberIn(pod));
    invariant(planned !== undefined, "the StatefulSet has a pod of etcd");
    const { pod, container } = planned;
    // What may not be read is not empty.
    const store = new KeyStore(this.#kubectl, (line) => {
      throw new QuorateError("E_CONTAINER_DENIED", line);
    });
    const present = pods.flatMap((one) => this.#memberIn(one));
    return {
      variables: await environmentOf(pod, container, store),
      imported: await importedBy(container, store),
      getsUser: !namesUser(planned) && present.some(namesUser),
      readFile: (path) => mountedFile(path, pod, container, store),
    };
  }

  readServices(): Promise<readonly ServiceManifest[]> {
    return this.#kubectl.get<ServiceManifest>("services");
  }

  async readCronJobs(): Promise<readonly CronJobManifest[] | undefined> {
    return this.#kubectl.get<CronJobManifest>("cronjobs").catch((error: unknown) => {
      if (error instanceof QuorateError) return undefined;
      throw error;
    });
  }

  async tryDefinition(set: SetManifest, definition: Definition): Promise<Definition> {
    const dryRun = "--dry-run=server";
    const changed = jsonIn(await this.#replace(set, definition, [dryRun, "--output=json"])) as StatefulSet;
    const [pod] = podsOfSet(changed);
    invariant(pod !== undefined, "the StatefulSet has a pod");
    // Admission judges pods only when the controller creates them, and then the old one is gone.
    const metadata = { ...pod.metadata, name: `${pod.metadata.name}-trial`, ownerReferences: undefined };
    await this.#kubectl
      .create({ apiVersion: "v1", kind: "Pod", metadata, spec: pod.spec }, [dryRun])
      .catch(unlessQuota);
    await this.#kubectl.create(this.#secretWith(""), [dryRun]);
    const { template, updateStrategy } = (changed as unknown as SetManifest).spec;
    return { template, updateStrategy };
  }

  async tryImage(image: string, program: string): Promise<readonly string[]> {
    const members = (await this.#objects()).pods.flatMap((pod) => this.#memberIn(pod));
    return versionsInImage(this.#kubectl, members, image, program);
  }

  async define(set: SetManifest, definition: Definition): Promise<void> {
    await this.#replace(set, definition, []);
  }

  /** `kubectl apply` would copy the content into an annotation. */
  async saveRecord(text: string): Promise<void> {
    const secret = this.#secretWith(text);
    if ((await this.#kubectl.create(secret)) !== undefined) return;
    await this.#kubectl.run(["replace", "--validate=false", "--filename=-"], JSON.stringify(secret));
  }

  async removeRecord(): Promise<void> {
    await this.#kubectl.run(["delete", `secret/${this.recordName}`, "--ignore-not-found"]);
  }

  blockHooks(): Promise<void> {
    return this.#inPodsWithHook(blockScript);
  }

  unblockHooks(): Promise<void> {
    return this.#inPodsWithHook(unblockScript);
  }

  async deletePod(name: string, uid: string): Promise<void> {
    const options = { apiVersion: "v1", kind: "DeleteOptions", preconditions: { uid } };
    const path = `/api/v1/namespaces/${this.#place.namespace}/pods/${name}`;
    await this.#kubectl.run(["delete", `--raw=${path}`, "--filename=-"], JSON.stringify(options));
  }

  /** kubelet runs no hook for a container that does not run. */
  async #inPodsWithHook(script: string): Promise<void> {
    const members = (await this.#objects()).pods.flatMap((pod) => this.#memberIn(pod));
    for (const { pod, container } of members) {
      const status = pod.status?.containerStatuses?.find(({ name }) => name === container.name);
      if (status?.state?.running === undefined || pod.metadata.deletionTimestamp !== undefined) continue;
      if (!isRemovingHook(container.lifecycle?.preStop?.exec?.command)) continue;
      const exec = ["exec", pod.metadata.name, `--container=${container.name}`, "--"];
      await this.#kubectl.run([...exec, "sh", "-c", script, "sh", removalNote]);
    }
  }

  /** The whole object goes through standard input, since variables may have passwords. */
  async #replace(set: SetManifest, definition: Definition, flags: readonly string[]): Promise<string> {
    for (let attempt = 1; ; attempt += 1) {
      const [now] = await this.#kubectl.get<SetManifest>(`statefulset/${this.#name}`);
      if (now?.metadata.uid !== set.metadata.uid || now.metadata.generation !== set.metadata.generation)
        throw new QuorateError("E_CHANGED", `somebody else has just changed the StatefulSet ${this.#name}`);
      const changed = JSON.stringify({ ...now, spec: { ...now.spec, ...definition } });
      try {
        return await this.#kubectl.run(["replace", "--validate=false", "--filename=-", ...flags], changed);
      } catch (error) {
        // The controller has written the status meanwhile.
        if (attempt === 5 || !foundIn(error).includes("(Conflict)")) throw error;
      }
    }
  }

  #secretWith(text: string): object {
    const data = { record: Buffer.from(text).toString("base64") };
    return { apiVersion: "v1", kind: "Secret", metadata: { name: this.recordName, labels }, data };
  }

  #memberIn(pod: Pod): MemberPod[] {
    const container = pod.spec.containers.find(({ name }) => name === this.#place.container);
    return container === undefined ? [] : [{ pod, container }];
  }

  async #objects(): Promise<Objects> {
    const pods = this.#podNames.map((name) => `pod/${name}`);
    const names = [`statefulset/${this.#name}`, `secret/${this.recordName}`, ...pods];
    const all = await this.#kubectl.get<AnyObject>(...names, "--show-managed-fields");
    const set = all.find(({ kind }) => kind === "StatefulSet");
    if (set === undefined) throw new QuorateError("E_NO_CONTAINER", `there is no StatefulSet ${this.#name}`);
    const secret = all.find(({ kind }) => kind === "Secret");
    return {
      set: set as unknown as StatefulSet,
      pods: all.filter(({ kind }) => kind === "Pod"),
      record: secret && Buffer.from(secret.data?.record ?? "", "base64").toString(),
    };
  }
}

const foundIn = (error: unknown): string => (error instanceof QuorateError ? (error.details.found ?? "") : "");

/** A quota that has no room for one more pod has room for one that replaces another. */
function unlessQuota(error: unknown): void {
  if (!foundIn(error).includes("exceeded quota")) throw error;
}

const namesUser = ({ pod, container }: MemberPod): boolean =>
  (container.securityContext?.runAsUser ?? pod.spec.securityContext?.runAsUser) !== undefined;

async function importedBy({ envFrom = [] }: PodContainer, store: KeyStore): Promise<SetContent["imported"]> {
  const imported: Record<string, SecretKey | undefined> = {};
  for (const { prefix = "", configMapRef, secretRef } of envFrom) {
    const name = secretRef?.name ?? configMapRef?.name ?? "";
    const keys = await store.keysOf(secretRef === undefined ? "configmap" : "secret", name);
    for (const key of Object.keys(keys)) imported[`${prefix}${key}`] = secretRef && { name, key };
  }
  return imported;
}
