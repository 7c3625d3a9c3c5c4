/** The pod template of Bitnami's chart → one for etcd's official image, with the same claims and settings. Pure. */
import { posix } from "node:path";
import { invariant } from "../../../base/errors/errors.ts";
import type { Remarks, SetManifest, StartContent, Template, TemplateContainer } from "./manifests.ts";
import type { TemplateVolume, Texts } from "./manifests.ts";
import { translateHooks, translateProbes } from "./probes.ts";
import { dataDirectory, movePassword, passwordDirectory, passwordFile, translateVariables } from "./variables.ts";

/** Both images have it on their PATH. `helm upgrade` puts the old image back, and leaves this command. */
export const program = "etcd";
const bitnamiUser = 1001;
const usualStart: readonly string[] = ["/opt/bitnami/scripts/etcd/entrypoint.sh", "/opt/bitnami/scripts/etcd/run.sh"];

export interface TranslationRequest {
  readonly set: SetManifest;
  /** The name of etcd's container. */
  readonly container: string;
  readonly content: StartContent;
  /** The settings in the file at `configurationPath`; undefined when no such file was read. */
  readonly ofFile: Texts | undefined;
  readonly image: string;
  /** Of etcd in that image. */
  readonly version: string;
}

export interface Translation extends Remarks {
  /** It must not be used while there are obstacles. */
  readonly template: Template;
}

export function containerIn({ spec }: Template, name: string): TemplateContainer {
  const container = spec.containers.find((one) => one.name === name);
  invariant(container !== undefined, `the template has the container ${name}`);
  return container;
}

/** A mirror may have another name, so the chart's variable counts too. */
export const isBitnamis = ({ image, env = [] }: TemplateContainer): boolean =>
  image.includes("bitnami") || env.some(({ name }) => name === "BITNAMI_DEBUG");

/** The start script passes this file to etcd if it exists. */
export const configurationPath = ({ variables }: StartContent): string =>
  variables["ETCD_CONFIG_FILE"] || "/opt/bitnami/etcd/conf/etcd.yaml";

export function translate(request: TranslationRequest): Translation {
  const { set, content, ofFile, image, version } = request;
  const { template } = set.spec;
  const old = containerIn(template, request.container);
  const remarks: Remarks = { obstacles: [], notes: [] };
  const ofVariables = { env: old.env ?? [], content, ofFile, version };
  const variables = translateVariables(ofVariables, remarks);
  const password = movePassword(ofVariables, variables, remarks);
  const probes = translateProbes({ template, container: old, variables, version }, remarks);
  const lifecycle = translateHooks(old, remarks);
  checkStart(request, old, remarks);
  checkPaths(request, old, variables.settings, remarks);
  noteOtherContainers(template, old, remarks);

  const volumes = [...(template.spec.volumes ?? [])];
  const volumeMounts = [...(old.volumeMounts ?? [])];
  if (password !== undefined) {
    const name = "etcd-root-password";
    volumes.push({ name, secret: { secretName: password.name, items: [{ key: password.key, path: passwordFile }] } });
    volumeMounts.push({ name, mountPath: passwordDirectory, readOnly: true });
  }
  // The official image runs as root, whose files the old image could not read after an undo.
  const hasUser =
    content.getsUser || (old.securityContext?.runAsUser ?? template.spec.securityContext?.runAsUser) !== undefined;
  const container: TemplateContainer = {
    ...old,
    ...probes,
    image,
    command: [program],
    args: undefined,
    env: variables.env,
    volumeMounts,
    lifecycle,
    securityContext: hasUser ? old.securityContext : { ...old.securityContext, runAsUser: bitnamiUser },
  };
  const containers = template.spec.containers.map((one) => (one === old ? container : one));
  return { ...remarks, template: { ...template, spec: { ...template.spec, containers, volumes } } };
}

function checkStart({ set, content, ofFile }: TranslationRequest, old: TemplateContainer, remarks: Remarks): void {
  if ([...(old.command ?? []), ...(old.args ?? [])].some((word) => !usualStart.includes(word)))
    remarks.obstacles.push({
      message: "the container has a command or arguments of its own, so its settings are unknown",
      next: "give the settings as environment variables, and remove `command` and `args` from the chart's values",
    });
  const path = configurationPath(content);
  const volume = volumeAt(path, set, old);
  const isNamed = Boolean(content.variables["ETCD_CONFIG_FILE"]);
  // The chart mounts an emptyDir there, which only an init container could fill.
  const isFilled = (set.spec.template.spec.initContainers ?? []).some((one) => writesTo(one, volume));
  const mayExist = isNamed || isFilled || (volume !== undefined && (volume.emptyDir ?? volume.configMap) === undefined);
  if (ofFile === undefined ? mayExist : volume?.configMap === undefined)
    remarks.obstacles.push({
      message: `etcd may read its settings from ${path}, which is not a file of a ConfigMap`,
      next: "give the settings as environment variables, or under `configuration` in the chart's values",
    });
  else if (ofFile !== undefined) remarks.notes.push(`The settings of ${path} become variables. It is no longer read.`);
}

const setsPermissions = ({ name }: TemplateContainer): boolean => name === "volume-permissions";

const writesTo = (container: TemplateContainer, volume: TemplateVolume | undefined): boolean =>
  !setsPermissions(container) && (container.volumeMounts ?? []).some(({ name }) => name === volume?.name);

function checkPaths({ set }: TranslationRequest, old: TemplateContainer, settings: Texts, remarks: Remarks): void {
  const { obstacles } = remarks;
  if (posix.resolve("/", settings["data-dir"] ?? "") !== dataDirectory)
    obstacles.push({
      message: `the settings do not name ${dataDirectory} for the data, so where it is depends on Bitnami's scripts`,
      next: "move the data to a new cluster instead; see docs/restore.md#move-data-to-a-new-cluster",
    });
  for (const path of [dataDirectory, settings["wal-dir"] ?? []].flat())
    if (volumeAt(path, set, old)?.persistentVolumeClaim === undefined)
      obstacles.push({
        message: `${path} is not on a claim, so a new pod would not have the data`,
        next: "move the data to a new cluster instead; see docs/restore.md#move-data-to-a-new-cluster",
      });
  const files = Object.entries(settings).filter(([flag]) => flag.endsWith("-file"));
  for (const [, path = ""] of (settings["auth-token"] ?? "").matchAll(/(?:priv|pub)-key=([^,]+)/g))
    files.push(["auth-token", path]);
  for (const [flag, path] of files)
    if (volumeAt(path, set, old) === undefined)
      obstacles.push({
        message: `the file of the setting ${flag} is in the old image, and on no volume`,
        next: "mount it from a Secret",
      });
}

/** @returns undefined for a path in the image */
function volumeAt(path: string, { spec }: SetManifest, container: TemplateContainer): TemplateVolume | undefined {
  const [mount] = (container.volumeMounts ?? [])
    .filter(({ mountPath }) => posix.isAbsolute(path) && !posix.relative(mountPath, path).startsWith(".."))
    .toSorted((a, b) => b.mountPath.length - a.mountPath.length);
  if (mount === undefined) return undefined;
  const isClaim = spec.volumeClaimTemplates?.some(({ metadata }) => metadata.name === mount.name) === true;
  if (isClaim) return { name: mount.name, persistentVolumeClaim: {} };
  return spec.template.spec.volumes?.find(({ name }) => name === mount.name);
}

function noteOtherContainers({ spec }: Template, etcd: TemplateContainer, { notes }: Remarks): void {
  for (const { name, image } of spec.initContainers ?? [])
    notes.push(`The init container ${name} is kept as it is, with the image ${image}.`);
  for (const { name, image } of spec.containers.filter((one) => one !== etcd))
    notes.push(`The container ${name} is kept as it is, with the image ${image} and its hooks.`);
}
