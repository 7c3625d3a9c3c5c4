/** The runtimes in which a release repairs a member on a volume, and what such a repair leaves in their own objects. */
import { createDockerLab, type DockerPlace } from "../harness/drivers/docker.ts";
import type { PodPlace, PodsLab } from "../harness/drivers/pods.ts";
import { quoted, slowlyUntil, type Place } from "../harness/drivers/containers.ts";

export interface Runtime {
  /** Starts a cluster of one member. */
  single(name: string): Promise<Place>;
  /** The state of the member's and the helpers' objects, as JSON. */
  readObjects(place: Place): Promise<string>;
  /** Stops the member, fills its volume, and gives it and its helpers the state that was read. */
  putObjects(place: Place, objects: string, fillVolume: () => Promise<void>): Promise<void>;
  destroy(): Promise<void>;
}

interface Container {
  readonly Name: string;
  readonly State: { readonly Running: boolean };
  readonly Config: { Image: string; User: string; Labels: object; Entrypoint: string[]; Cmd: string[] };
  readonly HostConfig: { AutoRemove: boolean; NetworkMode: string; VolumesFrom: string[] | null };
}

interface StoredContainers {
  readonly isRunning: boolean;
  /** The arguments of `docker run`. */
  readonly helpers: readonly (readonly string[])[];
}

function argumentsOf({ Name, Config, HostConfig }: Container): string[] {
  const [entrypoint, ...command] = [...Config.Entrypoint, ...Config.Cmd];
  return [
    ...[`--name=${Name.slice(1)}`, `--rm=${HostConfig.AutoRemove}`, `--network=${HostConfig.NetworkMode}`],
    ...Object.entries(Config.Labels).map((label) => `--label=${label.join("=")}`),
    ...(HostConfig.VolumesFrom ?? []).map((container) => `--volumes-from=${container}`),
    ...[`--user=${Config.User}`, `--entrypoint=${entrypoint}`, withoutRegistry(Config.Image), ...command],
  ];
}

/** Both runtimes take a short name for the same image. */
const withoutRegistry = (text: string): string => text.replaceAll("docker.io/library/", "");

export async function docker(): Promise<Runtime> {
  const site = await createDockerLab();
  const { host } = site;
  return {
    single: (name) => site.run(name, { overSsh: true }),
    async readObjects({ name }) {
      const inspected = await host.must(`docker inspect $(docker ps --all --quiet --filter name=${name})`);
      const containers = JSON.parse(inspected) as Container[];
      const member = containers.find(({ Name }) => Name === `/${name}`)!;
      const helpers = containers.filter((one) => one !== member).map(argumentsOf);
      return JSON.stringify({ isRunning: member.State.Running, helpers } satisfies StoredContainers);
    },
    async putObjects({ name }: DockerPlace, objects, fillVolume) {
      const { isRunning, helpers } = JSON.parse(objects) as StoredContainers;
      await host.must(`docker stop ${name}`);
      await fillVolume();
      if (isRunning) await host.must(`docker start ${name}`);
      for (const helper of helpers) await host.must(quoted(["docker", "run", "--detach", ...helper]));
    },
    destroy: () => site.destroy(),
  };
}

interface Pod {
  readonly metadata: { name: string; uid: string; labels?: object; annotations?: object; ownerReferences?: object };
  readonly spec: { readonly containers: readonly { readonly name: string; readonly image: string }[] };
  readonly status: { readonly containerStatuses: readonly { readonly imageID: string; readonly state: object }[] };
}

export interface StoredPods {
  /** A patch of the member's pod. */
  readonly member: { readonly metadata: { readonly annotations: object }; readonly spec: Pod["spec"] };
  readonly helpers: readonly object[];
}

async function podsOf(place: PodPlace): Promise<{ member: Pod; helpers: Pod[] }> {
  const { items } = JSON.parse(await place.kubectl(["get", "pods", "--output=json"])) as { items: Pod[] };
  const member = items.find(({ metadata }) => metadata.name === "etcd-0")!;
  return { member, helpers: items.filter((pod) => pod !== member) };
}

/** Each lab has its own IDs of the pod and its image, so these words stand for them. */
const idsOf = ({ metadata, status }: Pod) =>
  Object.entries({ "POD-UID": metadata.uid, "IMAGE-ID": status.containerStatuses[0]!.imageID });

export const podsIn = (site: PodsLab): Runtime => ({
  single: (name) => site.statefulSet(name, { members: 1 }),
  async readObjects(place: PodPlace) {
    const { member, helpers } = await podsOf(place);
    const containers = member.spec.containers.map(({ name, image }) => ({ name, image }));
    const stored: StoredPods = {
      member: { metadata: { annotations: member.metadata.annotations ?? {} }, spec: { containers } },
      helpers: helpers.map(({ metadata: { name, labels, annotations, ownerReferences }, spec }) => {
        return { apiVersion: "v1", kind: "Pod", metadata: { name, labels, annotations, ownerReferences }, spec };
      }),
    };
    const ids = idsOf(member).filter(([, id]) => id !== "");
    return withoutRegistry(ids.reduce((text, [word, id]) => text.replaceAll(id, word), JSON.stringify(stored)));
  },
  async putObjects(place: PodPlace, objects, fillVolume) {
    const ids = idsOf((await podsOf(place)).member);
    const stored = JSON.parse(ids.reduce((text, [word, id]) => text.replaceAll(word, id), objects)) as StoredPods;
    await place.kubectl(["patch", "pod/etcd-0", `--patch=${JSON.stringify(stored.member)}`]);
    const hasStopped = async () => !("running" in (await podsOf(place)).member.status.containerStatuses[0]!.state);
    await slowlyUntil("the stored image to stop etcd", hasStopped);
    await fillVolume();
    await place.apply(stored.helpers);
  },
  destroy: () => site.destroy(),
});
