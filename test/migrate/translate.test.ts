import { describe, expect, test } from "vitest";
import { manifestsOf } from "../../src/platforms/bitnami/migration/for-git.ts";
import type { SetManifest, StartContent, Texts } from "../../src/platforms/bitnami/migration/manifests.ts";
import type { Template, TemplateContainer } from "../../src/platforms/bitnami/migration/manifests.ts";
import { controllerObstacles, cronJobNotes, helmNotes } from "../../src/platforms/bitnami/migration/owners.ts";
import { containerIn, translate } from "../../src/platforms/bitnami/migration/translate.ts";
import { bitnamiSet, type ChartValues } from "./chart.ts";

const usual: ChartValues = { namespace: "shop", image: "bitnami/etcd:3.5.21", members: 3, tls: false, password: true };
const secret = "correct-horse";

interface Case {
  readonly values?: Partial<ChartValues>;
  readonly env?: Texts;
  readonly container?: Partial<TemplateContainer>;
  readonly pod?: Partial<Template["spec"]>;
  readonly content?: Partial<StartContent>;
  readonly imported?: Texts;
  readonly ofFile?: Texts;
  readonly version?: string;
}

function translated({ values, env = {}, version = "3.5.30", ...given }: Case = {}) {
  const chart = bitnamiSet({ ...usual, ...values });
  const { template } = chart.spec;
  const ofChart = containerIn(template, "etcd");
  const variables = (ofChart.env ?? []).filter(({ name }) => !(name in { ...env, ...given.imported }));
  variables.push(...Object.entries(env).map(([name, value]) => ({ name, value })));
  const old = { ...ofChart, env: variables, ...given.container };
  const spec = { ...template.spec, containers: [old], ...given.pod };
  const set = { ...chart, spec: { ...chart.spec, template: { ...template, spec } } };
  const resolved = Object.fromEntries(variables.map(({ name, value = secret }) => [name, value]));
  const content = { variables: { ...given.imported, ...resolved }, imported: {}, getsUser: false, ...given.content };
  const image = `etcd:v${version}`;
  const result = translate({ set, container: "etcd", content, ofFile: given.ofFile, image, version });
  const container = containerIn(result.template, "etcd");
  const after = Object.fromEntries((container.env ?? []).map(({ name, value }) => [name, value]));
  return { ...result, old, container, after };
}

describe("the chart's usual definition", () => {
  test("starts etcd itself, without a hook or the scripts' variables", () => {
    const { container, after, obstacles, notes } = translated();
    expect([obstacles, notes]).toEqual([[], []]);
    expect(container).toMatchObject({ image: "etcd:v3.5.30", command: ["etcd"], lifecycle: undefined });
    for (const name of ["BITNAMI_DEBUG", "ETCD_ON_K8S", "ETCD_CLUSTER_DOMAIN"]) expect(after).not.toHaveProperty(name);
  });

  test("keeps the name, the URLs, TLS, the JWT key and the mounts", () => {
    const { container, old } = translated({ values: { tls: true } });
    const kept = old.env.filter(({ name }) => /NAME$|URLS$|_FILE$|_AUTH$|_TOKEN$|_INITIAL_CLUSTER$/.test(name));
    expect(kept).toHaveLength(16);
    expect(container.env).toEqual(expect.arrayContaining(kept));
    expect(container.volumeMounts).toEqual(expect.arrayContaining([...(old.volumeMounts ?? [])]));
  });

  test.each([1, 3])("with %i members lets no pod bootstrap a cluster", (members) => {
    expect(translated({ values: { members } }).after["ETCD_INITIAL_CLUSTER_STATE"]).toBe("existing");
  });

  test("has root's password as a file, and not in a variable that etcd would log", () => {
    const { after, template } = translated();
    expect(after).not.toHaveProperty("ETCD_ROOT_PASSWORD");
    expect(after["ETCD_ROOT_PASSWORD_FILE"]).toBe("/etc/etcd-root/password");
    const items = [{ key: "etcd-root-password", path: "password" }];
    expect(template.spec.volumes?.at(-1)?.secret).toEqual({ secretName: "etcd", items });
    expect(JSON.stringify(template)).not.toContain(secret);
  });
});

test("a password of envFrom is hidden from etcd, and mounted", () => {
  const imported = { ETCD_ROOT_PASSWORD: { name: "extra", key: "ETCD_ROOT_PASSWORD" } };
  const { after, template } = translated({ imported: { ETCD_ROOT_PASSWORD: secret }, content: { imported } });
  expect(after["ETCD_ROOT_PASSWORD"]).toBe("");
  expect(template.spec.volumes?.at(-1)?.secret).toMatchObject({ secretName: "extra" });
});

test("the scripts' defaults are written out", () => {
  const { after } = translated({ env: { ETCD_DATA_DIR: "", ETCD_LISTEN_CLIENT_URLS: "" } });
  expect(after).toMatchObject({ ETCD_DATA_DIR: "/bitnami/etcd/data", ETCD_LISTEN_CLIENT_URLS: "http://0.0.0.0:2379" });
});

test("a variable of the scripts stays if another refers to it", () => {
  expect(translated({ env: { PEERS: "$(ETCD_CLUSTER_DOMAIN)" } }).after).toHaveProperty("ETCD_CLUSTER_DOMAIN");
});

test("the image's user is written out, unless admission gives one", () => {
  const container = { securityContext: undefined };
  expect(translated({ container }).container.securityContext).toEqual({ runAsUser: 1001 });
  expect(translated({ container, content: { getsUser: true } }).container.securityContext).toBeUndefined();
});

test("a configuration file replaces the variables that etcd has ignored", () => {
  const volumes = [{ name: "empty-dir", configMap: { name: "etcd-configuration" } }];
  const ofFile = { name: "a$(b)", "data-dir": "/bitnami/etcd/data", "initial-cluster-state": "new" };
  const { after, obstacles } = translated({ pod: { volumes }, ofFile });
  expect(obstacles).toEqual([]);
  expect(after).toMatchObject({ ETCD_NAME: "a$$(b)", ETCD_INITIAL_CLUSTER_STATE: "existing" });
  expect(after).not.toHaveProperty("ETCD_AUTH_TOKEN");
});

describe("probes", () => {
  test("keep their times, and ask the client port", () => {
    expect(translated().container.livenessProbe).toEqual({
      httpGet: { path: "/livez", port: 2379, scheme: "HTTP" },
      initialDelaySeconds: 60,
      periodSeconds: 30,
      timeoutSeconds: 5,
    });
  });

  test("get a free port of their own where clients need a certificate, which is said", () => {
    const given = { values: { tls: true }, container: { ports: [{ containerPort: 2381 }] } };
    const { container, after, notes } = translated(given);
    expect(container.readinessProbe?.httpGet).toEqual({ path: "/readyz", port: 2382, scheme: "HTTP" });
    expect(after["ETCD_LISTEN_METRICS_URLS"]).toBe("http://0.0.0.0:2382");
    expect(notes).toEqual([expect.stringContaining("2382")]);
  });

  test("use the metrics listener that exists", () => {
    const env = { ETCD_LISTEN_METRICS_URLS: "http://0.0.0.0:9090" };
    const { container, after } = translated({ values: { tls: true }, env });
    expect([container.readinessProbe?.httpGet?.port, after]).toEqual([9090, expect.objectContaining(env)]);
  });

  test("of a version without /livez restart no member for lack of a quorum", () => {
    const { livenessProbe, readinessProbe } = translated({ version: "3.5.10" }).container;
    expect([livenessProbe?.tcpSocket, readinessProbe?.httpGet?.path]).toEqual([{ port: 2379 }, "/health"]);
  });
});

const filler = { name: "fill", image: "busybox", volumeMounts: [{ name: "empty-dir", mountPath: "/conf" }] };

test.each<[string, Case]>([
  ["command", { container: { command: ["/scripts/setup.sh"] } }],
  ["arguments", { container: { args: ["--quota-backend-bytes=1"] } }],
  ["preStop", { container: { lifecycle: { preStop: { exec: { command: ["/leave.sh"] } } } } }],
  ["postStart", { container: { lifecycle: { postStart: { exec: { command: ["/users.sh"] } } } } }],
  ["ETCD_CFG_QUOTA_BACKEND_BYTES", { env: { ETCD_CFG_QUOTA_BACKEND_BYTES: "1" } }],
  ["ETCD_NAME_FILE", { env: { ETCD_NAME_FILE: "/name" } }],
  ["not from a Secret", { env: { ETCD_ROOT_PASSWORD: secret } }],
  ["refers to", { env: { LOGIN: "root:$(ETCD_ROOT_PASSWORD)" } }],
  ["cert-file", { env: { ETCD_CERT_FILE: "/baked/cert.pem" } }],
  ["auth-token", { env: { ETCD_AUTH_TOKEN: "jwt,priv-key=/baked/key.pem" } }],
  ["/wal is not on a claim", { env: { ETCD_WAL_DIR: "/wal" } }],
  ["for the data", { env: { ETCD_DATA_DIR: "/bitnami/etcd/other" } }],
  ["/etc/etcd.yaml", { env: { ETCD_CONFIG_FILE: "/etc/etcd.yaml" } }],
  ["conf/etcd.yaml", { pod: { initContainers: [filler] } }],
])("what cannot be translated is named, without a secret: %s", (named, given) => {
  const { obstacles } = translated(given);
  expect(obstacles.map(({ message }) => message)).toEqual([expect.stringContaining(named)]);
  expect(JSON.stringify(obstacles)).not.toContain(secret);
});

test.each<[string, Case]>([
  ["ETCD_DISASTER_RECOVERY", { env: { ETCD_DISASTER_RECOVERY: "yes" } }],
  ["ETCD_OWN_THING", { env: { ETCD_OWN_THING: "1" } }],
  ["volume-permissions", { pod: { initContainers: [{ ...filler, name: "volume-permissions" }] } }],
  ["sleeps", { container: { lifecycle: { preStop: { exec: { command: ["sleep", "5"] } } } } }],
  ["readinessProbe", { container: { readinessProbe: { exec: { command: ["/mine.sh"] } } } }],
])("what differs afterwards, or is not understood, is a note: %s", (named, given) => {
  expect(translated(given)).toMatchObject({ obstacles: [], notes: [expect.stringContaining(named)] });
});

describe("other writers of the definition", () => {
  const chart = bitnamiSet(usual);
  const marked = (metadata: Partial<SetManifest["metadata"]>) => ({
    ...chart,
    metadata: { ...chart.metadata, ...metadata },
  });

  test.each<[string, Partial<SetManifest["metadata"]>, number]>([
    ["Argo CD", { annotations: { "argocd.argoproj.io/tracking-id": "a" } }, 0],
    ["Argo CD", { managedFields: [{ manager: "argocd-controller" }] }, 0],
    ["Flux", { labels: { "kustomize.toolkit.fluxcd.io/name": "a" } }, 0],
    ["EtcdCluster/a", { ownerReferences: [{ kind: "EtcdCluster", name: "a" }] }, 1],
  ])("%s refuses; only an owner does so in spite of the annotation", (named, metadata, left) => {
    expect(controllerObstacles(marked(metadata))).toMatchObject([{ message: expect.stringContaining(named) }]);
    const annotations = { ...metadata.annotations, "quorate/unmanaged": "true" };
    expect(controllerObstacles(marked({ ...metadata, annotations }))).toHaveLength(left);
  });

  test("Helm refuses nothing, and the way to release the objects is said", () => {
    expect(controllerObstacles(chart)).toEqual([]);
    expect(helmNotes(chart).join()).toMatch(/kubectl -n shop delete secret -l '?owner=helm,name=store/);
    expect(helmNotes(chart).join()).toMatch(/`helm upgrade` would fail.*--undo before it/);
  });

  test("the CronJobs with the old image are named, and a list that failed is not taken for none", () => {
    const jobWith = (name: string, image: string) => ({
      metadata: { name },
      spec: { jobTemplate: { spec: { template: { spec: { containers: [{ name, image }] } } } } },
    });
    const jobs = [jobWith("etcd-defrag", "bitnami/etcd:3.5"), jobWith("report", "python:3")];
    expect(cronJobNotes(chart, jobs, "bitnami/etcd:3.5")).toEqual([expect.stringContaining("etcd-defrag keeps")]);
    expect(cronJobNotes(chart, undefined, "bitnami/etcd:3.5")).toEqual([expect.stringContaining("If the chart has")]);
  });
});

test("the manifests have the pods' Services, and nothing of the server or of Helm", () => {
  const set = bitnamiSet(usual);
  const service = (name: string, app: string) => ({
    metadata: { name, namespace: "shop", uid: "1" },
    spec: { selector: { "app.kubernetes.io/name": app }, clusterIP: "10.96.0.7" },
  });
  const manifests = manifestsOf(set, set.spec, [service("etcd", "etcd"), service("web", "web")]);
  expect(Object.keys(manifests)).toEqual(["statefulset-etcd.yaml", "service-etcd.yaml"]);
  expect(JSON.stringify(manifests)).not.toMatch(/helm|"uid"|generation|10\.96/i);
});
