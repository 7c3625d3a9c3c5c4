/** One file of the page, compressed once for each encoding that browsers ask for. */
import { promisify } from "node:util";
import { brotliCompress, gzip } from "node:zlib";
import { accepts } from "hono/accepts";
import { packageText } from "../../base/files/package-file.ts";
import type { Call } from "./context.ts";

const compressors = { br: promisify(brotliCompress), gzip: promisify(gzip) } as const;

export function pageFile(name: string, type: string): (call: Call) => Promise<Response> {
  const text = packageText("dist", "page", name);
  const compressed: Partial<Record<keyof typeof compressors, Promise<Buffer>>> = {};
  return async (call) => {
    const headers = { "Content-Type": `${type}; charset=utf-8`, Vary: "Accept-Encoding" };
    const encoding = (["br", "gzip"] as const).find(
      (one) => accepts(call, { header: "Accept-Encoding", supports: [one], default: "identity" }) === one,
    );
    if (encoding === undefined) return call.body(text, 200, headers);
    const bytes = await (compressed[encoding] ??= compressors[encoding](text));
    return call.body(new Uint8Array(bytes), 200, { ...headers, "Content-Encoding": encoding });
  };
}
