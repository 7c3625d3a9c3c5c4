/** A command line of docker or podman that makes or starts a container. Pure; see docker-run(1), podman-run(1). */
import { posix } from "node:path";
import type { PublishedPorts } from "../../../../adapters/host/host.ts";
import { tidy } from "../../../../cluster-file/spec.ts";
import { unknown } from "../../../../engine/observe/flags.ts";

type Variables = Readonly<Record<string, string>>;

export interface EngineCommand {
  readonly program: "docker" | "podman";
  /** The first word after its options and after `container`, such as "run". */
  readonly verb: string;
  /** By their long names, in order; "true" for one that takes no value. */
  readonly options: readonly (readonly [name: string, value: string])[];
  /** For `run` and `create`, the image and its command; for `start`, the containers. */
  readonly operands: readonly string[];
  /** A word that only a shell knows stood among the options. */
  readonly lacksOptions: boolean;
}

export interface RunMount {
  readonly inside: string;
  /** A path of the host, or the name of a volume; undefined for what does not outlive the container. */
  readonly source: string | undefined;
}

const switches = new Set(
  `attach-all debug detach details disable-content-trust env-host follow help http-proxy init interactive
   no-healthcheck no-hostname no-stdin timestamps
   no-hosts oom-kill-disable passwd privileged publish-all quiet read-only read-only-tmpfs remote replace rm rmi rootfs
   sig-proxy syslog tls tls-verify tlsverify transient-store tty unsetenv-all use-api-socket`.split(/\s+/),
);

const ofEngine: Variables = { D: "debug", H: "host", c: "context", r: "remote" };
const ofRun: Variables = {
  d: "detach",
  e: "env",
  h: "hostname",
  i: "interactive",
  p: "publish",
  P: "publish-all",
  q: "quiet",
  t: "tty",
  u: "user",
  v: "volume",
  w: "workdir",
  net: "network",
};
const ofStart: Variables = { a: "attach-all", attach: "attach-all", i: "interactive" };
const aliasesByVerb = new Map<string, Variables>([
  ["start", ofStart],
  ["logs", { f: "follow", t: "timestamps" }],
]);

/** With these, the container is not among those of this host's engine. */
const elsewhere = ["host", "context", "remote", "url", "connection", "root"];

/** @returns undefined for another program, and for another engine than this host's */
export function engineCommandIn([path = "", ...words]: readonly string[]): EngineCommand | undefined {
  const program = posix.basename(path);
  if (program !== "docker" && program !== "podman") return undefined;
  const global = optionsIn(words, ofEngine);
  if (global.options.some(([name]) => elsewhere.includes(name))) return undefined;
  const [verb = "", ...rest] = global.operands.slice(global.operands[0] === "container" ? 1 : 0);
  return { program, verb, ...optionsIn(rest, aliasesByVerb.get(verb) ?? ofRun) };
}

/** As pflag reads them, up to the first operand. @param aliases other names of options */
function optionsIn(words: readonly string[], aliases: Variables): Omit<EngineCommand, "program" | "verb"> {
  const options: [string, string][] = [];
  const left = [...words];
  let lacksOptions = false;
  while (left[0] === unknown || /^-./.test(left[0] ?? "")) {
    const word = left.shift() ?? "";
    if (word === "--") break;
    lacksOptions ||= word === unknown;
    if (word === unknown) continue;
    const [, written = "", attached] = (/^--([^=]*)(?:=(.*))?$/s.exec(word) ?? /^-(.)=?(.+)?$/s.exec(word)) || [];
    const name = Object.hasOwn(aliases, written) ? (aliases[written] ?? "") : written;
    if (!switches.has(name)) options.push([name, attached ?? left.shift() ?? ""]);
    else if (attached === undefined || word.startsWith("--") || word[2] === "=")
      options.push([name, attached ?? "true"]);
    else {
      // As in -dit.
      options.push([name, "true"]);
      left.unshift(`-${attached}`);
    }
  }
  return { options, operands: left, lacksOptions };
}

export const valuesOf = ({ options }: EngineCommand, option: string): string[] =>
  options.filter(([name]) => name === option).map(([, value]) => value);

/** The last one wins. @returns undefined also for a value that only a shell knows */
export function optionOf(command: EngineCommand, option: string): string | undefined {
  const value = valuesOf(command, option).at(-1);
  return value?.includes(unknown) === true ? undefined : value;
}

export const isSet = (command: EngineCommand, option: string): boolean =>
  /^(?:1|t|true)$/i.test(optionOf(command, option) ?? "");

/** With `--entrypoint`, and without that of the image. */
export function wordsOf(command: EngineCommand): string[] {
  const entrypoint = optionOf(command, "entrypoint") ?? "";
  // podman also takes a list in JSON.
  const listed = [...entrypoint.matchAll(/"([^"]*)"/g)].map(([, word = ""]) => word);
  const first = entrypoint.startsWith("[") ? listed : [entrypoint].filter((word) => word !== "");
  return [...first, ...command.operands.slice(1)];
}

/**
 * `--env` overrides the files. A name without a value takes that of the engine's own environment.
 * @param textOf content of a file on the host
 */
export function variablesOf(
  command: EngineCommand,
  outer: Variables,
  textOf: (path: string) => string | undefined,
): Variables {
  // Unlike systemd, an engine leaves the quotes in such a file as they are.
  const lines = valuesOf(command, "env-file").flatMap((path) => (textOf(path) ?? "").split(/\r?\n/));
  const written = [...lines.map((line) => line.trimStart()), ...valuesOf(command, "env")];
  const variables = isSet(command, "env-host") ? Object.entries(outer) : [];
  for (const line of written) {
    const [, name, value] = /^(\w+\*?)(?:=(.*))?$/s.exec(line) ?? [];
    if (name === undefined) continue;
    const isNamed = (one: string): boolean => (name.endsWith("*") ? one.startsWith(name.slice(0, -1)) : one === name);
    if (value === undefined) variables.push(...Object.entries(outer).filter(([one]) => isNamed(one)));
    else variables.push([name, value]);
  }
  return Object.fromEntries(variables);
}

export function mountsOf(command: EngineCommand): RunMount[] {
  const volumes = valuesOf(command, "volume").map((text) => {
    const [first = "", second = ""] = text.split(":");
    return second.startsWith("/") ? { inside: second, source: first } : { inside: first, source: undefined };
  });
  const inMemory = valuesOf(command, "tmpfs").map((text) => ({ inside: text.split(":")[0] ?? "", source: undefined }));
  return [...volumes, ...valuesOf(command, "mount").map(mountIn), ...inMemory].map(({ inside, source }) => ({
    inside: tidy(inside),
    source: source === undefined || source.includes(unknown) ? undefined : tidy(source),
  }));
}

/** @param text as in `type=bind,src=/srv/etcd,dst=/data` */
function mountIn(text: string): RunMount {
  const fields = new Map(text.split(",").map((field) => [field.split("=")[0], field.slice(field.indexOf("=") + 1)]));
  const isWhole = ["bind", "volume"].includes(fields.get("type") ?? "volume") && !/subpath=/.test(text);
  return {
    inside: fields.get("destination") ?? fields.get("dst") ?? fields.get("target") ?? "",
    source: isWhole ? (fields.get("source") ?? fields.get("src")) : undefined,
  };
}

/** Only TCP on IPv4, and no port that the engine chooses at the start. */
export function publishedBy(command: EngineCommand): PublishedPorts {
  if (optionOf(command, "network") === "host") return {};
  const entries = valuesOf(command, "publish").flatMap((text) => {
    const found = /^(?:([\d.]*):)?(\d{1,5})(?:-\d+)?:(\d{1,5})(?:-(\d{1,5}))?(?:\/tcp)?$/.exec(text);
    if (found === null) return [];
    const [, address = "", outside, inside, last = inside] = found;
    const host = ["", "0.0.0.0"].includes(address) ? "127.0.0.1" : address;
    return Array.from(
      { length: Number(last) - Number(inside) + 1 },
      (_, index) => [Number(inside) + index, { host, port: Number(outside) + index }] as const,
    );
  });
  return Object.fromEntries(entries);
}
