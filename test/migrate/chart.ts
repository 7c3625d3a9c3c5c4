/** A StatefulSet of our own, in the shape that Bitnami's chart gives one. */
import type { SetManifest } from "../../src/platforms/bitnami/migration/manifests.ts";

export interface ChartValues {
  readonly namespace: string;
  readonly image: string;
  readonly members: number;
  /** Clients and peers need a certificate. */
  readonly tls: boolean;
  readonly password: boolean;
}

export const certificates = "/opt/bitnami/etcd/certs/client";
const tokens = "/opt/bitnami/etcd/certs/token";
const scripts = "/opt/bitnami/scripts/etcd";
const labels = { "app.kubernetes.io/name": "etcd" };

function variablesOf({ namespace, members, tls, password }: ChartValues): object[] {
  const scheme = tls ? "https" : "http";
  const domain = `etcd-headless.${namespace}.svc.cluster.local`;
  const peers = Array.from({ length: members }, (_, at) => `etcd-${at}=${scheme}://etcd-${at}.${domain}:2380`);
  const values: Record<string, string> = {
    BITNAMI_DEBUG: "false",
    ETCD_ON_K8S: "yes",
    ETCD_DISASTER_RECOVERY: "no",
    ETCD_NAME: "$(MY_POD_NAME)",
    ETCD_DATA_DIR: "/bitnami/etcd/data",
    ALLOW_NONE_AUTHENTICATION: password ? "no" : "yes",
    ETCD_AUTH_TOKEN: `jwt,priv-key=${tokens}/jwt-token.pem,sign-method=RS256,ttl=10m`,
    ETCD_ADVERTISE_CLIENT_URLS: `${scheme}://$(MY_POD_NAME).${domain}:2379,${scheme}://etcd.${namespace}.svc:2379`,
    ETCD_LISTEN_CLIENT_URLS: `${scheme}://0.0.0.0:2379`,
    ETCD_INITIAL_ADVERTISE_PEER_URLS: `${scheme}://$(MY_POD_NAME).${domain}:2380`,
    ETCD_LISTEN_PEER_URLS: `${scheme}://0.0.0.0:2380`,
    ETCD_CLUSTER_DOMAIN: domain,
    // In the lab, heartbeats of 100 ms are late.
    ETCD_HEARTBEAT_INTERVAL: "400",
    ETCD_ELECTION_TIMEOUT: "2000",
  };
  if (members > 1) {
    values["ETCD_INITIAL_CLUSTER_STATE"] = "new";
    values["ETCD_INITIAL_CLUSTER"] = peers.join(",");
  }
  for (const side of tls ? ["ETCD_", "ETCD_PEER_"] : []) {
    values[`${side}CERT_FILE`] = `${certificates}/cert.pem`;
    values[`${side}KEY_FILE`] = `${certificates}/key.pem`;
    values[`${side}TRUSTED_CA_FILE`] = `${certificates}/ca.crt`;
    values[`${side}CLIENT_CERT_AUTH`] = "true";
  }
  const secretKeyRef = { name: "etcd", key: "etcd-root-password" };
  return [
    { name: "MY_POD_NAME", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } },
    ...Object.entries(values).map(([name, value]) => ({ name, value })),
    ...(password ? [{ name: "ETCD_ROOT_PASSWORD", valueFrom: { secretKeyRef } }] : []),
  ];
}

export function bitnamiSet(values: ChartValues): SetManifest {
  const { namespace, image, members, tls } = values;
  const healthcheck = { command: [`${scripts}/healthcheck.sh`] };
  const container = {
    name: "etcd",
    image,
    env: variablesOf(values),
    ports: [2379, 2380].map((containerPort) => ({ containerPort })),
    livenessProbe: { exec: healthcheck, initialDelaySeconds: 60, periodSeconds: 30, timeoutSeconds: 5 },
    readinessProbe: { exec: healthcheck, periodSeconds: 3, timeoutSeconds: 5 },
    lifecycle: members > 1 ? { preStop: { exec: { command: [`${scripts}/prestop.sh`] } } } : undefined,
    resources: { requests: { cpu: "200m" } },
    securityContext: {
      runAsUser: 1001,
      runAsNonRoot: true,
      allowPrivilegeEscalation: false,
      capabilities: { drop: ["ALL"] },
      seccompProfile: { type: "RuntimeDefault" },
    },
    volumeMounts: [
      { name: "data", mountPath: "/bitnami/etcd" },
      { name: "empty-dir", mountPath: "/opt/bitnami/etcd/conf/" },
      { name: "token", mountPath: `${tokens}/`, readOnly: true },
      ...(tls ? [{ name: "certs", mountPath: `${certificates}/`, readOnly: true }] : []),
    ],
  };
  const volumes = [
    { name: "empty-dir", emptyDir: {} },
    { name: "token", secret: { secretName: "etcd-jwt-token", defaultMode: 0o400 } },
    ...(tls ? [{ name: "certs", secret: { secretName: "etcd-certs", defaultMode: 0o400 } }] : []),
  ];
  const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
  const spec = {
    replicas: members,
    serviceName: "etcd-headless",
    podManagementPolicy: "Parallel",
    updateStrategy: { type: "RollingUpdate" },
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { securityContext: { fsGroup: 1001 }, containers: [container], volumes } },
    volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }],
  };
  const metadata = {
    name: "etcd",
    namespace,
    uid: "uid-of-etcd",
    generation: 1,
    labels: { ...labels, "app.kubernetes.io/managed-by": "Helm" },
    annotations: { "meta.helm.sh/release-name": "store", "meta.helm.sh/release-namespace": namespace },
  };
  return JSON.parse(JSON.stringify({ metadata, spec })) as SetManifest;
}
