import { createServer } from "node:https";
import { expect, test } from "vitest";
import { fetchText } from "../../src/adapters/release/download.ts";
import { freshFolder } from "../release/support/folders.ts";
import { testAuthority } from "../support/test-certificates.ts";
import { listen, startProxy } from "./loopback.ts";

const limits = { bytes: 1 << 20, stall: 10_000, attempts: 1 };

test.each([false, true])(
  "the CA in SSL_CERT_FILE is trusted, and is advised; through a proxy: %s",
  async (isProxied) => {
    const authority = testAuthority(await freshFolder());
    const { cert, key } = authority.issue("site");
    const site = await listen(
      createServer({ cert, key }, (_request, response) => response.end("hello")),
      "https",
    );
    const proxy = isProxied ? { HTTPS_PROXY: (await startProxy(site)).origin } : {};
    const fetch = (file?: string) => fetchText(site.origin, limits, { ...proxy, SSL_CERT_FILE: file });
    expect(await fetch(authority.caFile)).toBe("hello");
    await expect(fetch()).rejects.toThrow("name that CA's file in SSL_CERT_FILE");
    await expect(fetch(`${authority.caFile}.absent`)).rejects.toThrow("SSL_CERT_FILE cannot be read: ENOENT");
  },
);
