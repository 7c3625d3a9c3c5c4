/** The shape of `notify.webhooks`. A value that is `writeOnly` is left out of the messages about its mistakes. */
import * as z from "zod/mini";
import { optional, several } from "../../../cluster-file/shape/fields.ts";

const secret = z.meta({ writeOnly: true });

export const httpUrl = z.url({ protocol: /^https?$/, error: "a URL that begins with http:// or https://" });
const secretUrl = httpUrl.check(secret);

/** A secret that comes from a file often ends with a line feed. */
const secretLine = z.string().check(z.trim(), z.regex(/^[ -~]+$/, "one line of ASCII text"), secret);

/** The others describe the connection or the body, and are set for each request. */
const headerName =
  /^(?!(connection|content-length|expect|host|keep-alive|transfer-encoding|upgrade)$)[\w!#$%&'*+.^`|~-]+$/i;

const headers = z
  .record(z.string().check(z.regex(headerName)), secretLine, {
    error: "the name of a header, except Host, Content-Length and those of the connection",
  })
  .check(secret);

const webhook = z
  .strictObject({
    url: secretUrl,
    format: optional(z.enum(["json", "alertmanager", "slack", "teams", "pagerduty"]), "Default: `json`."),
    headers: optional(headers, "Further headers of each request, such as Authorization."),
    "routing-key": optional(secretLine, "The integration key, for the format `pagerduty`."),
  })
  .check(
    z.refine(({ format, "routing-key": key }) => (format === "pagerduty") === (key !== undefined), {
      path: ["routing-key"],
      error: "a routing key only with `format: pagerduty`",
    }),
  );

export const webhooks = z.union([several(secretUrl), z.array(z.union([secretUrl, webhook]))]);

export type Webhook = z.output<typeof webhook>;
