/** Draws starts of etcd whose settings come from flags, variables, a configuration file and an entry script. */
import { createHash } from "node:crypto";
import { posix } from "node:path";
import { asConfigFile, asVariables } from "../repairs/definitions.ts";

const choices = {
  /** An unread script is one that no reader can open, as in the image of a pod. Bitnami's is never read. */
  script: ["none", "none", "read", "read", "unread", "bitnami"],
  carrier: ["mixed", "mixed", "mixed", "file"],
  data: ["absolute", "absolute", "relative", "default", "outside"],
  wal: ["none", "none", "absolute", "relative"],
  tls: ["none", "files", "auto", "auto-beside-files", "client-pair", "peer-pair"],
  changesDirectory: [false, true],
  /** data: it only overrides the variable of the data directory, which the owner has set to the volume. */
  scriptSets: ["anything", "anything", "variables", "data"],
} as const;

export type Traits = { readonly [Name in keyof typeof choices]: (typeof choices)[Name][number] };

type Texts = Record<string, string>;

export interface Command {
  readonly arguments: readonly string[];
  readonly environment: Texts;
}

export interface Shape {
  readonly id: string;
  readonly traits: Traits;
  /** What the owner has written for the unit, the container or the pod. */
  readonly given: Command;
  /** What etcd gets in the end, and where. */
  readonly final: Command & { readonly directory: string };
  readonly settings: Texts;
  readonly files: Texts;
  readonly scriptPath: string;
  readonly workingDirectory: string;
  /** A container has this as its only volume. */
  readonly volume: string;
}

export interface Site {
  readonly root: string;
  readonly program: string;
  readonly ports: readonly number[];
}

const hashOf = (text: string): number => createHash("sha256").update(text).digest().readUInt32BE();

const pick = <T>(label: string, values: readonly T[]): T => values[hashOf(label) % values.length]!;

function traitsOf(id: string, fixed: Partial<Traits>): Traits {
  const drawn = Object.entries(choices).map(([name, values]) => [name, pick<unknown>(`${id} ${name}`, values)]);
  const traits = { ...Object.fromEntries(drawn), ...fixed } as Traits;
  // Neither etcd's log nor a definition shows where a script that cannot be read has gone.
  return { ...traits, changesDirectory: traits.changesDirectory && traits.script === "read" };
}

function tlsSettings(kind: Traits["tls"], root: string): Texts {
  const pair = (prefix: string, name: string): Texts => ({
    [`${prefix}cert-file`]: `${root}/tls/${name}.crt`,
    [`${prefix}key-file`]: `${root}/tls/${name}.key`,
  });
  const verifying = { "trusted-ca-file": `${root}/tls/ca.crt`, "client-cert-auth": "true" };
  return {
    none: {},
    files: { ...pair("", "both"), ...verifying },
    auto: { "auto-tls": "true" },
    "auto-beside-files": { ...pair("", "both"), ...verifying, "auto-tls": "true" },
    "client-pair": { ...pair("", "server"), ...pair("client-", "both"), ...verifying },
    "peer-pair": { ...pair("", "server"), ...pair("peer-", "both"), ...verifying },
  }[kind];
}

function settingsOf(traits: Traits, { root, ports: [client, peer] }: Site): Texts {
  const clientUrl = `${traits.tls === "none" ? "http" : "https"}://127.0.0.1:${client}`;
  const peerUrl = `${traits.tls === "peer-pair" ? "https" : "http"}://127.0.0.1:${peer}`;
  const data = { absolute: `${root}/volume/data`, relative: "kv", default: "", outside: `${root}/inner` }[traits.data];
  const wal = { none: "", absolute: `${root}/volume/log`, relative: "log" }[traits.wal];
  return {
    name: "a",
    ...(data !== "" && { "data-dir": data }),
    ...(wal !== "" && { "wal-dir": wal }),
    "listen-client-urls": clientUrl,
    "advertise-client-urls": clientUrl,
    "listen-peer-urls": peerUrl,
    "initial-advertise-peer-urls": peerUrl,
    "initial-cluster": `a=${peerUrl}`,
    ...tlsSettings(traits.tls, root),
  };
}

/** A value that another source overrides. It is valid, so that etcd would start with it. */
function decoyFor(name: string, { root }: Site): string | undefined {
  if (name === "name") return "b";
  if (name.endsWith("-dir")) return `${root}/volume/unused-${name}`;
  return name.endsWith("-client-urls") ? "http://127.0.0.1:1" : undefined;
}

/** @param fixed traits that are not drawn */
export function drawShape(seed: number, site: Site, fixed: Partial<Traits> = {}): Shape {
  const id = `shape-${seed}`;
  const traits = traitsOf(id, fixed);
  const settings = settingsOf(traits, site);
  const configuration = `${site.root}/etc/etcd.yml`;
  const carried = traits.carrier === "file" ? { "config-file": configuration, name: "ignored" } : settings;
  const given = { flags: [] as string[], variables: {} as Texts };
  const ofScript = { flags: [] as string[], variables: {} as Texts };
  for (const [name, value] of Object.entries(carried)) {
    const isOverridden = traits.scriptSets === "data" && name === "data-dir";
    const isOfScript = traits.scriptSets === "data" ? isOverridden : pick(`${id} ${name} owner`, [false, true]);
    const owner = traits.script !== "none" && isOfScript ? ofScript : given;
    const decoy = isOverridden || pick(`${id} ${name} decoy`, [false, true]) ? decoyFor(name, site) : undefined;
    // etcd refuses a flag beside its variable, so a decoy is of the same kind as the value that wins.
    const mayBeFlag = owner === given || traits.scriptSets === "anything";
    if (mayBeFlag && pick(`${id} ${name} form`, ["flag", "variable"]) === "flag")
      owner.flags.push(...(decoy === undefined ? [] : [`--${name}`, decoy]), `--${name}=${value}`);
    else {
      if (decoy !== undefined) Object.assign(given.variables, asVariables({ [name]: decoy }));
      Object.assign(owner.variables, asVariables({ [name]: value }));
    }
  }
  const workingDirectory = `${site.root}/volume`;
  const directory = traits.changesDirectory ? posix.join(workingDirectory, "run") : workingDirectory;
  const scriptPath = `${site.root}/etc/entrypoint.sh`;
  const script = [
    "#!/bin/sh",
    "set -e",
    ...(traits.changesDirectory ? ["mkdir -p run", "cd run"] : []),
    ...Object.entries(ofScript.variables).map(([name, value]) => `export ${name}="${value}"`),
    'echo "data dir = /printed/by/the/script"',
    ["exec", '"$@"', ...ofScript.flags].join(" "),
  ];
  const words = [site.program, ...given.flags];
  return {
    id,
    traits,
    given: { arguments: traits.script === "none" ? words : [scriptPath, ...words], environment: given.variables },
    final: {
      arguments: [...words, ...ofScript.flags],
      environment: { ...given.variables, ...ofScript.variables },
      directory,
    },
    settings,
    files: {
      ...(traits.carrier === "file" && { [configuration]: asConfigFile(settings) }),
      ...(traits.script !== "none" && { [scriptPath]: `${script.join("\n")}\n` }),
    },
    scriptPath,
    workingDirectory,
    volume: workingDirectory,
  };
}

export const titleOf = ({ id, traits }: Pick<Shape, "id" | "traits">): string =>
  `${id} (${Object.entries(traits).map((pair) => pair.join("="))})`;
