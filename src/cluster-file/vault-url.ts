/** One line of text names a vault, both in the cluster file and on the command line. */
import { parseDuration } from "./quantities.ts";

interface Place<Kind> {
  readonly kind: Kind;
  /** The vault's name in messages. It never contains a secret. */
  readonly url: string;
  /** An absolute folder; for S3 the prefix of the keys, without slashes around it. */
  readonly path: string;
}

export interface SshVaultSpec extends Place<"ssh"> {
  readonly host: string;
  readonly user: string | undefined;
  readonly port: number | undefined;
}

export interface S3VaultSpec extends Place<"s3"> {
  readonly bucket: string;
  readonly endpoint: string | undefined;
  readonly region: string | undefined;
  readonly profile: string | undefined;
  /** Whether the bucket is in the path of requests, instead of the host name. */
  readonly pathStyle: boolean;
  /** How long the store refuses to delete a new object. */
  readonly lockMs: number | undefined;
}

export type VaultSpec = Place<"folder"> | SshVaultSpec | S3VaultSpec;

export const vaultForms = "a directory, ssh://[USER@]HOST[:PORT]/DIRECTORY or s3://BUCKET[/PREFIX][?SETTING=VALUE&…]";
const s3Settings = ["endpoint", "region", "profile", "path-style", "lock"];

/** @param absolute resolves the path of a folder @returns the vault, or what is wrong with the text */
export function parseVault(text: string, absolute: (path: string) => string): VaultSpec | string {
  // `host:folder` is refused below: as a local folder it would keep on this machine what was meant to leave it.
  if (/^[^:]+$|^[./~]/.test(text)) return { kind: "folder", url: absolute(text), path: absolute(text) };
  if (!/^(ssh|s3):\/\/[^/]/.test(text) || !URL.canParse(text)) return "it is no directory, ssh:// or s3:// URL";
  const { protocol, username, password, hostname, port, pathname, searchParams, hash } = new URL(text);
  const path = pathname.replace(/\/+$/, "");
  if (password !== "") return "it contains a password";
  if (!/^(\/[\w.+=@-]+)*$/.test(path) || hash !== "") return "its path has more than letters, digits and _.+=@-";
  const known = protocol === "s3:" ? s3Settings : [];
  const unknown = [...searchParams.keys()].find((name) => !known.includes(name));
  if (unknown !== undefined) return `it has the unknown setting ${unknown}; S3 has ${s3Settings.join(", ")}`;
  if (protocol === "ssh:") {
    const target = { host: hostname.replace(/^\[|\]$/g, ""), user: username || undefined };
    return path === ""
      ? "it names no directory"
      : { kind: "ssh", url: text, path, ...target, port: +port || undefined };
  }
  const [endpoint, region, profile, style, lock] = s3Settings.map((name) => searchParams.get(name) ?? undefined);
  const lockMs = parseDuration(lock ?? "");
  if (username !== "" || port !== "") return "a bucket has no user or port; name the server with ?endpoint=URL";
  if (lock !== undefined && !lockMs) return "its lock is not a duration such as 30d";
  if (endpoint !== undefined && !/^https?:\/\/[^@]+$/.test(endpoint)) return "its endpoint is not a plain http(s) URL";
  if (style !== undefined && style !== "true" && style !== "false") return "its path-style is neither true nor false";
  const pathStyle = style === undefined ? endpoint !== undefined : style === "true";
  return { kind: "s3", url: text, path: path.slice(1), bucket: hostname, endpoint, region, profile, pathStyle, lockMs };
}
