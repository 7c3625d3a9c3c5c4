/** Shapes of what `certs --ssh` and `certs renew --ssh` print with `--json`. */
import { z } from "zod";

const text = z.string();
const texts = z.array(text);
const format = z.literal(1);
const uses = z.array(z.enum(["server", "peer", "client", "peer-client", "healthcheck", "api-server", "flannel", "ca"]));
const file = { host: text, path: text, uses, copyOf: text.optional() };

const certificates = z.array(
  z.strictObject({
    ...file,
    state: z.enum(["valid", "due", "expired", "not-yet-valid", "revoked", "other-ca", "is-ca", "ca-expired"]),
    subject: text,
    issuer: text,
    serial: text,
    key: text,
    fingerprint: text,
    isCA: z.boolean(),
    sans: texts,
    usages: texts,
    notBefore: text,
    notAfter: text,
    daysLeft: z.number(),
  }),
);

const renewal = z.strictObject({
  ...file,
  kept: text,
  oldNotAfter: text,
  notAfter: text,
  lifetime: z.enum(["as-before", "one-year", "until-ca", "copy"]),
});

const plan = z.strictObject({
  renewals: z.array(renewal),
  starts: texts,
  awaited: texts,
  restarts: z.array(z.strictObject({ host: text, program: text, command: text.optional(), mayBeDone: z.boolean() })),
  caKeys: texts,
  left: texts,
  remarks: texts,
  others: certificates,
  otherLeaves: certificates,
});

export const hostCertificates = z.strictObject({
  format,
  certificates,
  remarks: texts,
  others: certificates,
  otherLeaves: certificates,
  unknown: texts,
  keeper: z.string().optional(),
});

export const renewalEvents = [
  z.strictObject({ format, type: z.literal("renewal-planned"), plan }),
  renewal.extend({ format, type: z.literal("certificate-renewed") }),
  z.strictObject({ format, type: z.literal("members-started"), members: texts }),
  z.strictObject({ format, type: z.literal("connection-checked"), of: text, passed: z.boolean(), text }),
  z.strictObject({ format, type: z.literal("renewal-ended"), outcome: z.enum(["done", "degraded", "planned"]) }),
] as const;
