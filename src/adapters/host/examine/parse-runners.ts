/** Parses the output of find-etcd.sh. Pure; accepts any input. */
import { jsonIn } from "../../../base/files/json.ts";
import { fieldsOf, type Sections } from "../observe/observe-sections.ts";
import type { ContainerFact, EtcdRunners } from "./examination.ts";
import { runsEtcd } from "../../../cluster-file/runs-etcd.ts";
import {
  hasHostNetwork,
  isComplete,
  isHelper,
  nameOf,
  ownAddressOf,
  publishedPorts,
  type Inspected,
} from "../places/container/engine/inspected.ts";

export function runnersIn(sections: Sections): EtcdRunners {
  const listed = (name: string): unknown[] => sections.all(name).flatMap(({ body }) => listIn(body));
  const engineUnits = sections.all("engine-unit").map(({ words }) => words.join(" "));
  const scripts = sections.all("script").map(({ words, body }) => [words.join(" "), body.toString("utf8")] as const);
  const cut = [...new Set(sections.lines("cut"))];
  return {
    ...(cut.length > 0 && { cut }),
    units: namesAmong(sections.lines("units")),
    containers: listed("containers").flatMap(containerOf),
    ...(engineUnits.length > 0 && {
      engineUnits: namesAmong(engineUnits),
      scripts: Object.fromEntries(scripts),
      volumes: sections.all("volumes").flatMap(({ words, body }) => listIn(body).flatMap(volumeOf(words.join(" ")))),
    }),
  };
}

/** A template names no member. */
const namesAmong = (names: readonly string[]): string[] =>
  [...new Set(names)].filter((name) => /^[\w.:@\\-]+$/.test(name) && !name.endsWith("@"));

const listIn = (body: Buffer): unknown[] => listOf(jsonIn(body.toString("utf8")));

/** One with a device, or of another driver, is at its mount point only while a container uses it. */
const volumeOf =
  (program: string) =>
  (volume: unknown): NonNullable<EtcdRunners["volumes"]> => {
    const device = fieldOf(volume, "Options", "device");
    const isBound = /\br?bind\b/.test(String(fieldOf(volume, "Options", "o")));
    const path = device === undefined ? fieldOf(volume, "Mountpoint") : isBound && device;
    if (fieldOf(volume, "Driver") !== "local" || typeof path !== "string") return [];
    return [{ program, name: String(fieldOf(volume, "Name")), path }];
  };

const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

const fieldOf = (value: unknown, ...keys: readonly string[]): unknown =>
  keys.reduce((inner, key) => (inner as Record<string, unknown> | null | undefined)?.[key], value);

/** docker and podman agree in these fields of `inspect`. */
function containerOf(inspected: unknown): ContainerFact[] {
  const id = String(fieldOf(inspected, "Id"));
  const program = String(fieldOf(inspected, "Path"));
  const words = listOf(fieldOf(inspected, "Args")).map(String);
  // For a command of one word, podman repeats it.
  const command = words[0] === program ? words : [program, ...words];
  const variables = listOf(fieldOf(inspected, "Config", "Env")).map(String);
  const environment = fieldsOf(
    variables.filter((variable) => variable.startsWith("ETCD_")),
    "=",
  );
  const image = String(fieldOf(inspected, "Config", "Image"));
  if (!/^[0-9a-f]{64}$/.test(id) || !runsEtcd(image, command, environment)) return [];
  const container: ContainerFact = {
    id,
    pid: Number(fieldOf(inspected, "State", "Pid")) || undefined,
    arguments: command,
    environment,
    mounts: listOf(fieldOf(inspected, "Mounts")).map((mount) => ({
      inside: String(fieldOf(mount, "Destination")),
      onHost: String(fieldOf(mount, "Source")),
    })),
    hasFailed: Number(fieldOf(inspected, "State", "ExitCode")) > 0,
    wasOutOfMemory: fieldOf(inspected, "State", "OOMKilled") === true,
    restarts: Number(fieldOf(inspected, "RestartCount")) || 0,
    memoryLimitBytes: Number(fieldOf(inspected, "HostConfig", "Memory")) || undefined,
  };
  const whole = inspected as Partial<Inspected>;
  if (!isComplete(whole)) return [container];
  return isHelper(whole) ? [] : [{ ...container, ...placeOf(whole) }];
}

const placeOf = (inspected: Inspected): Partial<ContainerFact> => ({
  name: nameOf(inspected),
  image: inspected.Config.Image,
  workingDirectory: inspected.Config.WorkingDir || "/",
  isRemovedAtStop: fieldOf(inspected, "HostConfig", "AutoRemove") === true,
  logsToJournal: fieldOf(inspected, "HostConfig", "LogConfig", "Type") === "journald",
  published: publishedPorts(inspected),
  ...(!hasHostNetwork(inspected) && { ownNetwork: { address: ownAddressOf(inspected) } }),
});
