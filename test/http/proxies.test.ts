import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { describe, expect, test } from "vitest";
import { downloadTo, fetchText } from "../../src/adapters/release/download.ts";
import { requestUrl } from "../../src/adapters/http/notify.ts";
import { failure } from "../release/support/failure.ts";
import { freshFolder } from "../release/support/folders.ts";
import { listen, startProxy, startSite, type Listening } from "./loopback.ts";

const limits = { bytes: 1 << 20, stall: 10_000, attempts: 1 };
const helloSite = (): Promise<Listening> => startSite((_request, response) => response.end("hello"));
const linesOf = ({ requests }: Listening): string[] => requests.map(({ method, url }) => `${method} ${url}`);
const basic = (login: string): string => `Basic ${btoa(login)}`;

type Send = (url: string, environment: Record<string, string>) => Promise<unknown>;

const download: Send = async (url, environment) => {
  const file = join(await freshFolder(), "file");
  await downloadTo(file, url, () => undefined, limits, environment);
  expect(await readFile(file, "utf8")).toBe("hello");
};

describe.each<[string, string, Send]>([
  ["a text", "GET", (url, environment) => fetchText(url, limits, environment)],
  ["a download", "GET", download],
  ["a webhook", "POST", (url, environment) => requestUrl(url, environment, "{}")],
])("%s", (_what, method, send) => {
  test.each(["HTTP_PROXY", "http_proxy"])("goes through %s, with its login", async (variable) => {
    const site = await helloSite();
    const proxy = await startProxy(site);
    await send(`${site.origin}/x`, { [variable]: `http://ann:p%40ss@${proxy.host}` });
    expect(linesOf(proxy)).toEqual([`${method} ${site.origin}/x`]);
    expect(proxy.requests[0]?.headers["proxy-authorization"]).toBe(basic("ann:p@ss"));
  });

  test.each(["HTTPS_PROXY", "https_proxy"])("over https speaks TLS in a tunnel of %s", async (variable) => {
    const site = await helloSite();
    const proxy = await startProxy(site);
    await expect(send(`https://${site.host}/x`, { [variable]: proxy.host })).rejects.toThrow(/ERR_SSL_|EPROTO/);
    expect(linesOf(proxy)).toEqual([`CONNECT ${site.host}`]);
  });

  test.each(["NO_PROXY", "no_proxy"])("goes directly to a host in %s", async (variable) => {
    const site = await helloSite();
    const proxy = await startProxy(site);
    await send(`${site.origin}/x`, { HTTP_PROXY: proxy.origin, [variable]: "localhost, 127.0.0.1" });
    expect(linesOf(proxy)).toEqual([]);
    expect(linesOf(site)).toEqual([`${method} /x`]);
  });

  test("sends the login of its URL, and names it in no error", async () => {
    const site = await startSite((_request, response) => response.writeHead(403).end());
    const error = await send(`http://ann:hush@${site.host}/x`, {}).catch((thrown: unknown) => thrown);
    expect(site.requests[0]?.headers.authorization).toBe(basic("ann:hush"));
    expect(String(error)).toContain("403");
    expect(`${String(error)} ${JSON.stringify(error)}`).not.toContain("hush");
  });

  test("names the variable of an invalid proxy, and not its value", async () => {
    const site = await helloSite();
    await expect(send(site.origin, { HTTP_PROXY: "http://ann:hush@127.0.0.1:port" })).rejects.toThrow(
      /(^|: )HTTP_PROXY is not the URL of a proxy; write it as http:\/\/HOST:PORT$/,
    );
  });
});

describe("the request for a text", () => {
  test("ends at its timeout when the proxy never opens the tunnel", async () => {
    const proxy = await listen(createServer());
    const sent = (): Promise<unknown> =>
      fetchText(`https://${proxy.host}/x`, { ...limits, stall: 200 }, { HTTPS_PROXY: proxy.origin });
    expect((await failure(sent)).message).toContain("no complete answer within 0.2 s (HTTPS_PROXY is set)");
  });

  test("stops reading at 1 MiB", async () => {
    const site = await startSite((_request, response) => response.write(Buffer.alloc(2 << 20)));
    expect((await failure(() => fetchText(site.origin, limits, {}))).message).toContain("larger than 1 MiB");
  });

  test("follows a redirect to another site without the login", async () => {
    const other = await helloSite();
    const site = await startSite((_request, response) => response.writeHead(302, { location: other.origin }).end());
    expect(await fetchText(`http://ann:hush@${site.host}/x`, limits, {})).toBe("hello");
    expect(other.requests[0]?.headers.authorization).toBeUndefined();
  });
});

describe("a webhook", () => {
  test("gets its JSON", async () => {
    const bodies: string[] = [];
    const site = await startSite((request, response) => {
      void text(request).then((body) => response.end(String(bodies.push(body))));
    });
    await requestUrl(`${site.origin}/hook?token=1`, {}, '{"a":"日本"}');
    expect(linesOf(site)).toEqual(["POST /hook?token=1"]);
    expect(site.requests[0]?.headers["content-type"]).toBe("application/json");
    expect(bodies).toEqual(['{"a":"日本"}']);
  });

  test("is not redirected", async () => {
    const site = await startSite((_request, response) => response.writeHead(307, { location: "/other" }).end());
    await expect(requestUrl(`${site.origin}/hook`, {}, "{}")).rejects.toThrow(/^HTTP status 307$/);
    expect(site.requests).toHaveLength(1);
  });
});
