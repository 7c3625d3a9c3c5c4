/** These are the Kubernetes objects that the owner of a case applies. Pure. */
import { membersOf, type Traits } from "../case.ts";
import { asFlags, asVariables } from "../definitions.ts";
import { hasAuthority, settingsOf, type Bootstrap, type Layout } from "../settings.ts";
import { scriptOf } from "../start-scripts.ts";
import { imageOf } from "./image.ts";

const labels = { app: "etcd" };
const service = "kv";

export const domainOf = (namespace: string): string => `${namespace}.svc.cluster.local`;

export const podsLayout = ({ names }: Pick<Traits, "names">, namespace: string): Layout => ({
  hostOf: (member) => `${member}.${service}${names === "long" ? `.${domainOf(namespace)}` : ""}`,
  addressOf: () => "$(POD_IP)",
  dataDirectory: "/var/lib/etcd",
  tlsDirectory: "/etc/etcd/tls",
});

export const volumeOf = (namespace: string, member: string): string => `/srv/volumes/${namespace}/${member}`;

/** A volume is on the node with this label. Without such a node its pod stays Pending, as after the loss of a node. */
export const diskLabelOf = (namespace: string, member: string): string => `disk-${namespace}-${member}`;

/** @param tlsFiles the content of each file, by its name */
export function surroundingsOf(
  traits: Traits,
  namespace: string,
  tlsFiles: Readonly<Record<string, string>>,
): object[] {
  const ports = [
    { name: "client", port: 2379 },
    { name: "peer", port: 2380 },
  ];
  const headless = { clusterIP: "None", publishNotReadyAddresses: true, selector: labels, ports };
  return [
    { apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } },
    { apiVersion: "v1", kind: "Service", metadata: { name: service }, spec: headless },
    { apiVersion: "v1", kind: "Secret", metadata: { name: "tls" }, stringData: tlsFiles },
    ...membersOf(traits).flatMap((member) => storageOf(namespace, member)),
  ];
}

const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };

/** The claim names its volume, so that no pod waits for the controller's next search. */
function storageOf(namespace: string, member: string): object[] {
  const volumeName = `${namespace}-${member}`;
  const name = `data-${member}`;
  const matchExpressions = [{ key: diskLabelOf(namespace, member), operator: "Exists" }];
  const spec = {
    capacity: claim.resources.requests,
    accessModes: claim.accessModes,
    hostPath: { path: volumeOf(namespace, member) },
    nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
  };
  return [
    { apiVersion: "v1", kind: "PersistentVolume", metadata: { name: volumeName }, spec },
    { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name, labels }, spec: { ...claim, volumeName } },
  ];
}

export function statefulSetOf(traits: Traits, layout: Layout, bootstrap: Bootstrap): object {
  const pod = {
    containers: [containerOf(traits, layout, bootstrap)],
    volumes: hasAuthority(traits) ? [{ name: "tls", secret: { secretName: "tls" } }] : [],
    automountServiceAccountToken: false,
  };
  const spec = {
    serviceName: service,
    replicas: traits.members,
    podManagementPolicy: "Parallel",
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: pod },
    volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }],
  };
  return { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name: "etcd" }, spec };
}

function containerOf(traits: Traits, layout: Layout, bootstrap: Bootstrap): object {
  const settings = settingsOf(traits, layout, "$(POD_NAME)", bootstrap);
  const variables = traits.definition === "variables" ? asVariables(settings) : {};
  return {
    name: "etcd",
    image: imageOf(traits).name,
    command:
      traits.script === "none" ? ["/usr/local/bin/etcd"] : ["sh", "-c", scriptOf(traits, layout, "$(POD_NAME)"), "sh"],
    args: traits.definition === "flags" ? asFlags(settings) : [],
    env: [
      { name: "POD_NAME", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } },
      { name: "POD_IP", valueFrom: { fieldRef: { fieldPath: "status.podIP" } } },
      ...Object.entries(variables).map(([name, value]) => ({ name, value })),
    ],
    volumeMounts: [
      { name: "data", mountPath: layout.dataDirectory },
      ...(hasAuthority(traits) ? [{ name: "tls", mountPath: layout.tlsDirectory }] : []),
    ],
    readinessProbe: traits.listeners === "metrics-port" ? { httpGet: { path: "/health", port: 2381 } } : undefined,
    // The node must have room for several cases, and a pod without a request gets almost no CPU.
    resources: { requests: { cpu: "60m" } },
  };
}
