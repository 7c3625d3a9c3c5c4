/** The shape of `serve.yaml`. Every value is text, as in a cluster file. */
import * as z from "zod/mini";
import { parseAddress } from "../../cluster-file/address.ts";
import { one, optional, several, text } from "../../cluster-file/shape/fields.ts";
import { monitorSettings } from "../monitor/settings.ts";

export const listenForms = "ADDRESS:PORT, :PORT or PORT, for example 127.0.0.1:9379 or [::]:9379";

/** undefined when the text has none of the `listenForms`. A port alone is on loopback; `:PORT` is on every address. */
export function parseListen(written: string): { readonly host: string; readonly port: number } | undefined {
  const [, address = "127.0.0.1", digits] = /^(?:(\[.+\]|[^:]*):)?(\d{1,5})$/.exec(written) ?? [];
  const host = address === "" ? "0.0.0.0" : hostIn(address);
  const port = Number(digits);
  return host !== undefined && port >= 1 && port <= 65_535 ? { host, port } : undefined;
}

/** A host name or an IP address in its usual form, without brackets; undefined for anything else. */
export function hostIn(written: string): string | undefined {
  const address = parseAddress(written);
  return address.kind === "wrong" ? undefined : address.text;
}

const textThat = (parse: (text: string) => unknown, expected: string) =>
  z.string({ error: expected }).check(z.refine((value) => parse(value) !== undefined, expected));

export const configSchema = z.strictObject({
  listen: optional(textThat(parseListen, listenForms), "Address of the page. Default: `127.0.0.1:9379`."),
  names: optional(
    several(textThat(hostIn, "a host name or an IP address, without a port")),
    "Further names under which the page is reached. Requests with any other `Host` header are refused.",
  ),
  tls: optional(
    z.strictObject({ cert: one("path", "PEM, with its chain."), key: one("path", "PEM, not encrypted.") }),
    "The certificate of the page. Default: none on loopback, and one of quorate's own elsewhere.",
  ),
  users: optional(
    z.record(z.string().check(z.regex(/^\w[\w.@-]{0,63}$/)), z.enum(["operator", "viewer"]), {
      error: "user names of letters, digits, dots and dashes",
    }),
    "The role of each user. Default: the users `operator` and `viewer`.",
  ),
  state: text("path", "Directory for tokens, the audit trail and the history. Default: `.quorate/_serve`."),
  ...monitorSettings.shape,
});

export type ConfigFile = z.output<typeof configSchema>;
