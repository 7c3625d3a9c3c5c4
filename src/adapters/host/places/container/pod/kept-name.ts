/**
 * Keeps the DNS name of a stopped pod. A headless Service publishes only ready pods unless its owner says otherwise, and
 * many start scripts wait for every member's name. The survivor of a recovery would then never start.
 */
import { isIPv6 } from "node:net";
import { QuorateError } from "../../../../../base/errors/errors.ts";
import type { Kubectl } from "./kubectl.ts";
import type { Pod, ServiceObject } from "./objects.ts";
import type { MemberPod } from "./volume-pod.ts";

/** @returns undefined when there is none */
export type ServiceReader = (name: string) => Promise<ServiceObject | undefined>;

export class KeptName {
  readonly #kubectl: Kubectl;
  readonly #readService: ServiceReader;

  constructor(kubectl: Kubectl, readService: ServiceReader) {
    this.#kubectl = kubectl;
    this.#readService = readService;
  }

  /** @throws QuorateError E_CONTAINER, E_CONTAINER_DENIED, only for a pod that is seen to need the names */
  try(member: MemberPod): Promise<void> {
    return this.#ifUnpublished(member, async () => {
      if (!looksUpNames(member)) return;
      await Promise.all([
        this.#create(member.pod, ["--dry-run=server"]),
        this.#delete(member.pod, ["--dry-run=server"]),
      ]);
    });
  }

  /** @throws like `try` */
  keep(member: MemberPod): Promise<void> {
    return this.#ifUnpublished(member, () => this.#create(member.pod, []));
  }

  /** @throws like `try` */
  release(member: MemberPod): Promise<void> {
    return this.#ifUnpublished(member, () => this.#delete(member.pod, []));
  }

  /** Most members start without the names of the others, so a user without these permissions can repair them. */
  async #ifUnpublished(member: MemberPod, change: () => Promise<void>): Promise<void> {
    const { subdomain } = member.pod.spec;
    if (subdomain === undefined || subdomain === "") return;
    try {
      const { clusterIP, publishNotReadyAddresses } = (await this.#readService(subdomain))?.spec ?? {};
      if (clusterIP === "None" && publishNotReadyAddresses !== true) await change();
    } catch (error) {
      if (!(error instanceof QuorateError) || looksUpNames(member)) throw error;
    }
  }

  async #create(pod: Pod, flags: readonly string[]): Promise<void> {
    const address = pod.status?.podIP;
    if (address !== undefined) await this.#kubectl.create(sliceOf(pod, address), flags);
  }

  async #delete(pod: Pod, flags: readonly string[]): Promise<void> {
    await this.#kubectl.run([
      "delete",
      `endpointslice/${sliceName(pod)}`,
      "--ignore-not-found",
      "--wait=false",
      ...flags,
    ]);
  }
}

/** A script in the image or in a ConfigMap may do so too. */
const looksUpNames = ({ container: { command = [], args = [] } }: MemberPod): boolean =>
  /(?:^|[\s;(!&|`])(?:ping|nslookup|getent|dig)\s/.test([...command, ...args].join("\n"));

const sliceName = ({ metadata }: Pod): string => `quorate-${metadata.name}`;

/** The Service's controller leaves a slice of another manager alone. It is deleted with its pod. */
const sliceOf = (pod: Pod, address: string): object => ({
  apiVersion: "discovery.k8s.io/v1",
  kind: "EndpointSlice",
  metadata: {
    name: sliceName(pod),
    labels: { "kubernetes.io/service-name": pod.spec.subdomain, "endpointslice.kubernetes.io/managed-by": "quorate" },
    ownerReferences: [{ apiVersion: "v1", kind: "Pod", name: pod.metadata.name, uid: pod.metadata.uid }],
  },
  addressType: isIPv6(address) ? "IPv6" : "IPv4",
  endpoints: [{ addresses: [address], hostname: pod.spec.hostname ?? pod.metadata.name, conditions: { ready: true } }],
});
