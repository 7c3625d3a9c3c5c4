import { hash } from "node:crypto";

/** First 16 hex digits of a SHA-256. They identify a configuration or a text and are too short for security. */
export const digestOf = (text: string): string => sha256Of(text).slice(0, 16);

export const sha256Of = (bytes: string | Uint8Array): string => hash("sha256", bytes);
