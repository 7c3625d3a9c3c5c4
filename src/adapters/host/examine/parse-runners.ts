/** Parses the output of find-etcd.sh. Pure; accepts any input. */
import { jsonIn } from "../../../base/files/json.js";
import { fieldsOf, type Sections } from "../observe/observe-sections.js";
import type { ContainerFact, EtcdRunners } from "./examination.js";

export function runnersIn(sections: Sections): EtcdRunners {
  // A template names no member.
  const units = sections.lines("units").filter((name) => /^[\w.:@\\-]+$/.test(name) && !name.endsWith("@"));
  const inspected = sections.all("containers").flatMap(({ body }) => listOf(jsonIn(body.toString("utf8"))));
  return { units: [...new Set(units)], containers: inspected.flatMap(containerOf) };
}

const listOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

const fieldOf = (value: unknown, ...keys: readonly string[]): unknown =>
  keys.reduce((inner, key) => (inner as Record<string, unknown> | null | undefined)?.[key], value);

/** docker and podman agree in these fields of `inspect`. */
function containerOf(inspected: unknown): ContainerFact[] {
  const id = String(fieldOf(inspected, "Id"));
  const program = String(fieldOf(inspected, "Path"));
  if (!/^[0-9a-f]{64}$/.test(id) || !/(^|\/)etcd$/.test(program)) return [];
  const words = listOf(fieldOf(inspected, "Args")).map(String);
  const variables = listOf(fieldOf(inspected, "Config", "Env")).map(String);
  const ownVariables = variables.filter((variable) => variable.startsWith("ETCD_"));
  const container: ContainerFact = {
    id,
    pid: Number(fieldOf(inspected, "State", "Pid")) || undefined,
    // For a command of one word, podman repeats it.
    arguments: words[0] === program ? words : [program, ...words],
    environment: fieldsOf(ownVariables, "="),
    mounts: listOf(fieldOf(inspected, "Mounts")).map((mount) => ({
      inside: String(fieldOf(mount, "Destination")),
      onHost: String(fieldOf(mount, "Source")),
    })),
    hasFailed: Number(fieldOf(inspected, "State", "ExitCode")) > 0,
    wasOutOfMemory: fieldOf(inspected, "State", "OOMKilled") === true,
    restarts: Number(fieldOf(inspected, "RestartCount")) || 0,
    memoryLimitBytes: Number(fieldOf(inspected, "HostConfig", "Memory")) || undefined,
  };
  return [container];
}
