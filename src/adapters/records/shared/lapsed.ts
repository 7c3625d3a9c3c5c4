/**
 * What a copy gives whose only fault is that its signer's certificate has expired. That key may be in other hands by
 * now, so the copy gives only what can be checked by itself, or names no CA, machine, operator or right. The rest is
 * carried on, so that older records never replace it.
 */
import * as z from "zod/mini";
import { jsonIn } from "../../../base/files/json.ts";
import { readableCertificates } from "../../pki/leaf-certificate.ts";
import { isOperatorCertificate } from "../../pki/operator-certificate.ts";
import { validityOf } from "../../pki/pem.ts";
import { contentShape, type SharedCertificate, type SharedContent, type SharedFile } from "./content.ts";

interface Takeable {
  /** Checks the value, and leaves out what names a machine. */
  readonly shape: z.ZodMiniType;
  /** Plans rest on it, so more than half of the hosts must have it. */
  readonly needsMostHosts?: true;
}

const formedShape = z.pipe(
  z.looseObject({ clusterId: z.string(), at: z.string() }),
  z.transform(({ members: _members, recovery: _recovery, ...rest }) => rest),
);

/** Of the changes of users, only a removal grants nothing. */
const removalsShape = z.pipe(
  z.array(z.looseObject({ isRemoved: z.optional(z.boolean()) })),
  z.transform((changes) =>
    changes.filter(({ isRemoved }) => isRemoved === true).map(({ hash: _hash, ...rest }) => rest),
  ),
);

/** By the name of a shared value. One that is not listed is never taken from such a copy. */
const takeable: Readonly<Record<string, Takeable>> = {
  exports: { shape: z.array(z.looseObject({ client: z.string() })) },
  clients: { shape: z.array(z.looseObject({ name: z.string(), endpoints: z.array(z.string()) })) },
  formed: { shape: formedShape, needsMostHosts: true },
  version: { shape: z.string(), needsMostHosts: true },
  users: { shape: removalsShape, needsMostHosts: true },
  authentication: { shape: z.looseObject({ isEnabled: z.literal(true) }), needsMostHosts: true },
  pause: { shape: z.nullable(z.looseObject({})), needsMostHosts: true },
};

/** Whoever signs a copy does not vouch for this part of it. */
const carriedShape = z.object({
  /** `signer` is the serial of the expired certificate, since a revocation also ends what is carried. */
  values: z.record(z.string(), z.object({ generation: z.number(), value: z.unknown(), signer: z.string() })),
  /** Operators' certificates without the usage, in PEM. They can be revoked, but sign nothing. */
  operators: z.array(z.string()),
});

export type Carried = z.infer<typeof carriedShape>;

const nothingCarried: Carried = { values: {}, operators: [] };

export const carriedIn = ({ line }: SharedFile): Carried =>
  z.object({ carried: carriedShape }).safeParse(jsonIn(line)).data?.carried ?? nothingCarried;

/** The content with that part, which is absent while it is empty. */
export const withCarried = (content: SharedContent, carried: Carried): SharedContent & { carried?: Carried } =>
  Object.keys(carried.values).length + carried.operators.length === 0 ? content : { ...content, carried };

/** A certificate of this kind would make its holder an operator, unless the CA has done so already. */
const addsOperator = ({ kind, pem }: SharedCertificate): boolean =>
  kind === "operator" && !readableCertificates(pem).slice(0, 1).some(isOperatorCertificate);

/** The copy's values with its signer. None is later than the end of that certificate, whatever it claims. */
function signedValues({ content, signature }: SharedFile): Carried["values"] {
  const [leaf] = readableCertificates(signature?.signer);
  if (leaf === undefined) return {};
  const end = validityOf(leaf).notAfter.getTime();
  return Object.fromEntries(
    Object.entries(content.values).map(([name, { generation, value }]) => [
      name,
      { generation: Math.min(generation, end), value, signer: leaf.serialNumber },
    ]),
  );
}

/** The part of such a copy that may be taken. @param isOnMostHosts more than half of the hosts have this very copy */
export function takeablePart(file: SharedFile, isOnMostHosts: boolean): SharedContent {
  const { content } = file;
  const values = Object.entries(signedValues(file)).flatMap(([name, { generation, value }]) => {
    const rule = Object.hasOwn(takeable, name) ? takeable[name] : undefined;
    const checked = rule?.needsMostHosts === true && !isOnMostHosts ? undefined : rule?.shape.safeParse(value);
    return checked?.success === true ? [[name, { generation, value: checked.data }] as const] : [];
  });
  return contentShape.parse({
    ...content,
    certificates: content.certificates.filter((one) => !addsOperator(one)),
    // An earlier end would take a certificate off the CRL.
    revoked: content.revoked.map(({ ends: _ends, ...rest }) => rest),
    earlierCrls: [],
    values: Object.fromEntries(values),
  });
}

/**
 * The latest of all that nobody vouches for any more.
 * @param revoked serials
 */
export function carriedFrom(
  counting: readonly SharedFile[],
  lapsed: readonly SharedFile[],
  revoked: ReadonlySet<string>,
): Carried {
  const parts = [
    ...[...counting, ...lapsed].map(carriedIn),
    ...lapsed.map((file) => ({
      values: signedValues(file),
      operators: file.content.certificates.filter(addsOperator).map(({ pem }) => pem),
    })),
  ];
  const oldestFirst = parts
    .flatMap(({ values }) => Object.entries(values))
    .filter(([, { signer }]) => !revoked.has(signer))
    .sort(([, a], [, b]) => a.generation - b.generation);
  return {
    values: Object.fromEntries(oldestFirst),
    operators: [...new Set(parts.flatMap(({ operators }) => operators))].sort(),
  };
}

/** Without what this machine has itself, or has changed since. */
export const beyond = (
  { values, operators }: Carried,
  own: Pick<SharedContent, "values" | "certificates">,
): Carried => ({
  values: Object.fromEntries(
    Object.entries(values).filter(([name, { generation }]) => generation > (own.values[name]?.generation ?? 0)),
  ),
  operators: operators.filter((pem) => !own.certificates.some((one) => one.pem === pem)),
});
