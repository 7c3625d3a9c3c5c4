/** Converts cfssl's JSON inputs, as the tutorial writes them, to the `tls` part of a cluster file. */
import { LineCounter } from "yaml";
import { parseYaml } from "../../base/files/yaml.ts";
import * as z from "zod/mini";
import { QuorateError } from "../../base/errors/errors.ts";
import { withLineFeeds } from "../../base/files/user-text.ts";
import { isLoopback, parseCertificateName } from "../../cluster-file/address.ts";
import { pathText, type YamlPath } from "../../cluster-file/problem.ts";
import type { KeyAlgorithm, TlsSpec } from "../../cluster-file/spec.ts";
import { positionOf } from "../../cluster-file/text/positions.ts";
import { aliasTargets } from "../../cluster-file/text/references.ts";

/** The text of a file, and its path for messages. */
export interface JsonFile {
  readonly path: string;
  readonly text: string;
}

export interface CfsslInput {
  /** ca-csr.json: key, names, ca.expiry. */
  readonly caCsr?: JsonFile | undefined;
  /** etcd-csr.json: key, names, hosts. */
  readonly etcdCsr?: JsonFile | undefined;
  /** ca-config.json: expiry and usages of its profiles. */
  readonly caConfig?: JsonFile | undefined;
  /** The profile passed to `cfssl gencert -profile`. Default: the only profile, or else the default section. */
  readonly profile?: string | undefined;
  /** Addresses of members. They are in each member's own certificate, so they are not extra names for all members. */
  readonly memberAddresses?: readonly string[];
}

export type CfsslTls = Partial<Pick<TlsSpec, "algorithm" | "subject" | "sans" | "caDays" | "leafDays">>;

/** Treat an empty text and null as absent, as cfssl does. */
const optional = <T>(type: z.ZodMiniType<T>): z.ZodMiniType<T | undefined> =>
  z.optional(
    z.pipe(
      z.transform((value): unknown => (value === "" || value === null ? undefined : value)),
      z.optional(type),
    ),
  );

const algorithms: Readonly<Record<string, KeyAlgorithm>> = {
  "rsa 2048": "rsa-2048",
  "rsa 3072": "rsa-3072",
  "rsa 4096": "rsa-4096",
  "ecdsa 256": "ecdsa-p256",
  "ecdsa 384": "ecdsa-p384",
  ed25519: "ed25519",
};

const key = z.pipe(
  z.object({ algo: z.string(), size: z.optional(z.number()) }),
  z.transform(({ algo, size }, { value, issues }) => {
    const name = algo === "ed25519" ? algo : `${algo} ${String(size)}`;
    const known = algorithms[name];
    const message = `${name} is not supported; use one of: ${Object.keys(algorithms).join(", ")}`;
    if (known === undefined) issues.push({ code: "custom", input: value, message });
    return known;
  }),
);

const text = optional(z.string("is not a text"));
const names = z.array(z.object({ C: text, ST: text, L: text, O: text, OU: text }), {
  error: 'is not a list of objects such as {"C": "JP", "O": "k8s"}',
});

const host = z.string("is not a text").check(({ value, issues }) => {
  const address = parseCertificateName(value);
  if (value === "" || address.kind !== "wrong") return;
  const message = `${JSON.stringify(value)} ${address.why}; write the address, or remove it if it is a member's own`;
  issues.push({ code: "custom", input: value, message });
});

const hours: Readonly<Record<string, number>> = { h: 1, m: 1 / 60, s: 1 / 3600 };

/** A duration as Go writes it, such as "87600h" or "8760h30m", converted to whole days, at least 1. */
const days = optional(
  z.pipe(
    z.string().check(z.regex(/^(\d+(\.\d+)?[hms])+$/, 'is not a lifetime such as "87600h"')),
    z.transform((duration) => {
      const parts = [...duration.matchAll(/(\d+(?:\.\d+)?)([hms])/g)];
      const sum = parts.reduce((all, [, amount, unit]) => all + Number(amount) * hours[unit!]!, 0);
      return Math.max(1, Math.floor(sum / 24));
    }),
  ),
);

/** Usages are ignored: quorate sets those that etcd requires. */
const profile = z.object({ expiry: days });

const notAnObject = "is not a JSON object";
const csr = z.object(
  {
    key: optional(key),
    names: optional(names),
    hosts: optional(z.array(host, "is not a list of strings")),
    ca: optional(z.object({ expiry: days })),
  },
  notAnObject,
);
const signing = z.object({ default: optional(profile), profiles: optional(z.record(z.string(), profile)) });
const config = z.object({ signing: optional(signing) }, notAnObject);

/** Convert the files to `tls` settings, and return every problem (E_CFSSL). */
export function fromCfssl(input: CfsslInput): { tls: CfsslTls; problems: readonly QuorateError[] } {
  const problems: QuorateError[] = [];
  const ca = read(input.caCsr, csr, problems);
  const etcd = read(input.etcdCsr, csr, problems);
  const { default: standard, profiles = {} } = read(input.caConfig, config, problems)?.signing ?? {};
  const { profile: profileName, memberAddresses: members = [] } = input;
  if (profileName !== undefined && profiles[profileName] === undefined && input.caConfig !== undefined)
    problems.push(
      problem(input.caConfig, `has no profile ${profileName}`, { expected: Object.keys(profiles).join(", ") }),
    );
  const [only, ...others] = Object.values(profiles);
  const chosen = profileName === undefined ? (others.length === 0 ? only : undefined) : profiles[profileName];
  const isExtra = (name: string): boolean => name !== "" && !isLoopback(name) && !members.includes(name);
  const tls = {
    algorithm: etcd?.key ?? ca?.key,
    // Only the first entry of `names`: quorate's certificates have one value per field.
    subject: etcd?.names?.[0] ?? ca?.names?.[0],
    sans: etcd?.hosts && [...new Set(etcd.hosts)].filter(isExtra),
    caDays: ca?.ca?.expiry,
    leafDays: chosen?.expiry ?? standard?.expiry,
  };
  return { tls: Object.fromEntries(Object.entries(tls).filter(([, value]) => value !== undefined)), problems };
}

/** JSON is also YAML, and the YAML parser reports the position of each value. */
function read<T>(file: JsonFile | undefined, shape: z.ZodMiniType<T>, problems: QuorateError[]): T | undefined {
  if (file === undefined) return undefined;
  const lines = new LineCounter();
  const document = parseYaml(withLineFeeds(file.text), {
    lineCounter: lines,
    prettyErrors: false,
    uniqueKeys: false,
  });
  const [broken] = document.errors;
  if (broken !== undefined) {
    const { line, col: column } = lines.linePos(broken.pos[0]);
    problems.push(problem(file, "is not valid JSON", { line, column, expected: "JSON", cause: broken }));
    return undefined;
  }
  const [alias] = aliasTargets(document).keys();
  if (alias !== undefined) {
    const { line, col: column } = lines.linePos(alias.range?.[0] ?? 0);
    problems.push(problem(file, "is not valid JSON: a text that begins with * needs quotes", { line, column }));
    return undefined;
  }
  const parsed = shape.safeParse(withUsualCase(document.toJS()), { error: z.locales.en().localeError });
  for (const { path, message } of parsed.error?.issues ?? [])
    problems.push(
      problem(file, `${pathText(path as YamlPath)} ${message}`.trim(), positionOf(document, lines, path as YamlPath)),
    );
  return parsed.data;
}

const fields: readonly string[] = "key algo size names hosts ca expiry signing default profiles C ST L O OU".split(" ");

/** cfssl takes the names of its fields in any case. @param areNames the keys are names of profiles */
function withUsualCase(value: unknown, areNames = false): unknown {
  if (Array.isArray(value)) return value.map((item) => withUsualCase(item));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([written, inner]) => {
      const field = areNames ? undefined : fields.find((each) => each.toLowerCase() === written.toLowerCase());
      return [field ?? written, withUsualCase(inner, field === "profiles")];
    }),
  );
}

const problem = (file: JsonFile, message: string, details: object): QuorateError =>
  new QuorateError("E_CFSSL", `${file.path}: ${message}`, { where: file.path, ...details });
