/** The shapes of single values in a bundle. */
import { z } from "zod";

export const mostListed = 1_000;

export const text: z.ZodString = z.string();
export const texts: z.ZodArray<z.ZodString> = z.array(text);
export const number: z.ZodNumber = z.number();
export const flag: z.ZodBoolean = z.boolean();
/** A term, an index or a revision, which may be beyond the safe integers. */
export const counter: z.ZodNumber = number.refine(Number.isInteger, "not a whole number");
/** Within the range of a Date, with room for a clock's skew. */
export const time: z.ZodNumber = number.min(-1e15).max(1e15);
export const object: typeof z.looseObject = z.looseObject;
export const optional = (shape: z.ZodRawShape): z.ZodType => object(shape).partial();

export const certificate: z.ZodType = object({
  subject: text,
  issuer: text,
  notBefore: time,
  notAfter: time,
  names: texts,
  commonName: text.optional(),
  usages: texts.optional(),
  keyType: text.optional(),
});

/** It becomes an argument of an advised command. */
export const word: z.ZodString = text.regex(/^\w[\w@.-]{0,254}$/, "not a name");
