/** A salted digest shows whether a password has changed, and does not reveal it. */
import { randomBytes, timingSafeEqual } from "node:crypto";
import { derive } from "./encrypted-key.ts";
import type { PasswordDigest } from "./passwords.ts";

export async function digestPassword(password: string): Promise<PasswordDigest> {
  const salt = randomBytes(16).toString("hex");
  return { salt, digest: await digestOf(password, salt) };
}

export const matchesDigest = async (password: string, { salt, digest }: PasswordDigest): Promise<boolean> =>
  isSame(await digestOf(password, salt), digest);

/** Slow on purpose: each guess takes tens of milliseconds. */
const digestOf = async (password: string, salt: string): Promise<string> =>
  (await derive(password, Buffer.from(salt, "hex"), 32, { N: 16_384, r: 8, p: 1 })).toString("hex");

const isSame = (one: string, other: string): boolean =>
  one.length === other.length && timingSafeEqual(Buffer.from(one), Buffer.from(other));
