/** @module-tag slow */
import { randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { downloadTo, fetchText, reach } from "../../src/adapters/release/download.ts";
import { failure } from "./support/failure.ts";
import { freshFolder } from "./support/folders.ts";
import { openSite, serve, type Site } from "./support/site.ts";
import { unresponsivePort } from "./support/unresponsive-port.ts";

const body = randomBytes(300_000);
const limits = { bytes: 1 << 20, stall: 10_000, attempts: 4 };
const silent = (): void => undefined;

async function site(): Promise<Site> {
  const opened = await openSite();
  opened.files.set("file", body);
  onTestFinished(() => opened.close());
  return opened;
}

describe("a download", () => {
  test("saves the file and reports progress", async () => {
    const { base, requests } = await site();
    const file = join(await freshFolder(), "file");
    const progress: [number, number | undefined][] = [];
    await downloadTo(file, `${base}/file`, (...now) => progress.push(now), limits);
    expect((await readFile(file)).equals(body)).toBe(true);
    expect(progress.at(-1)).toEqual([body.length, body.length]);
    expect(progress.map(([done]) => done)).toEqual(progress.map(([done]) => done).sort((a, b) => a - b));
    expect(requests).toEqual(["GET file"]);
  });

  test("resumes after the connection breaks", async () => {
    const opened = await site();
    let breaks = 2;
    opened.fault = (request, response) => {
      if (breaks === 0) return false;
      breaks -= 1;
      const from = Number(/=(\d+)/.exec(request.headers.range ?? "")?.[1] ?? 0);
      response.writeHead(from > 0 ? 206 : 200, {
        "content-length": body.length - from,
        ...(from > 0 ? { "content-range": `bytes ${from}-${body.length - 1}/${body.length}` } : {}),
      });
      response.write(body.subarray(from, from + 50_000), () => setTimeout(() => response.destroy(), 30));
      return true;
    };
    const file = join(await freshFolder(), "file");
    await downloadTo(file, `${opened.base}/file`, silent, limits);
    expect((await readFile(file)).equals(body)).toBe(true);
    expect(opened.requests).toHaveLength(3);
    expect(opened.requests[2]).toMatch(/^GET file bytes=\d+-$/);
  });

  test.each([429, 502, 503])("is tried again after the answer %i, and so is a text", async (status) => {
    const opened = await site();
    opened.files.set("text", Buffer.from("sums"));
    let answers = 0;
    opened.fault = (_request, response) => ++answers % 2 === 1 && response.writeHead(status).end() !== undefined;
    const file = join(await freshFolder(), "file");
    await downloadTo(file, `${opened.base}/file`, silent, limits);
    expect((await readFile(file)).equals(body)).toBe(true);
    expect(await fetchText(`${opened.base}/text`, limits)).toBe("sums");
    expect(opened.requests).toHaveLength(4);
  });

  test("starts again when the site cannot resume", async () => {
    const opened = await site();
    let breaks = true;
    opened.fault = (request, response, found) => {
      delete request.headers.range;
      if (!breaks) serve(request, response, found);
      else response.writeHead(200, { "content-length": body.length }).write("something", () => response.destroy());
      breaks = false;
      return true;
    };
    const file = join(await freshFolder(), "file");
    await downloadTo(file, `${opened.base}/file`, silent, limits);
    expect((await readFile(file)).equals(body)).toBe(true);
  });

  test("follows redirects", async () => {
    const opened = await site();
    opened.fault = (request, response) => {
      if (request.url !== "/releases/old") return false;
      response.writeHead(302, { location: `${opened.base}/file` }).end();
      return true;
    };
    const file = join(await freshFolder(), "file");
    await downloadTo(file, `${opened.base}/old`, silent, limits);
    expect((await readFile(file)).equals(body)).toBe(true);
  });

  test("succeeds when the data arrives slowly", async () => {
    const opened = await site();
    opened.fault = (_request, response) => {
      response.writeHead(200, { "content-length": 5 });
      const letters = [..."slowl"];
      const timer = setInterval(() => {
        const letter = letters.shift();
        if (letter === undefined) clearInterval(timer);
        else response.write(letter);
      }, 20);
      return true;
    };
    const file = join(await freshFolder(), "file");
    await downloadTo(file, `${opened.base}/file`, silent, limits);
    expect(await readFile(file, "utf8")).toBe("slowl");
  });

  test.each<[string, number, string, number]>([
    ["of a missing file", 404, "there is no such file", 1],
    ["of a forbidden file", 403, "it answered 403", 1],
    ["from a site with an error", 503, "it answered 503", limits.attempts],
  ])("%s fails with the address and the reason", async (_what, status, words, requests) => {
    const opened = await site();
    opened.fault = (_request, response) => response.writeHead(status).end("no") !== undefined;
    const error = await failure(async () =>
      downloadTo(join(await freshFolder(), "file"), `${opened.base}/file`, silent, limits),
    );
    expect(error.code).toBe("E_RELEASE_UNREACHABLE");
    expect(error.message).toContain(words);
    expect(error.details.where).toBe(`${opened.base}/file`);
    expect(opened.requests).toHaveLength(requests);
  });

  test("is stopped at the size limit, with or without a Content-Length header", async () => {
    const opened = await site();
    const small = { ...limits, bytes: 1000 };
    const fetchIt = async (): Promise<unknown> =>
      downloadTo(join(await freshFolder(), "file"), `${opened.base}/file`, silent, small);
    expect((await failure(fetchIt)).message).toContain("larger than 1000 bytes");
    opened.fault = (_request, response) => response.writeHead(200).end(body) !== undefined;
    expect((await failure(fetchIt)).message).toContain("larger than 1000 bytes");
  });

  test("fails when the site stops sending data", async () => {
    const opened = await site();
    opened.fault = (_request, response) => response.writeHead(200, { "content-length": 10 }).write("half") || true;
    const shortLimits = { ...limits, stall: 100, attempts: 2 };
    const error = await failure(async () =>
      downloadTo(join(await freshFolder(), "file"), `${opened.base}/file`, silent, shortLimits),
    );
    expect(error.message).toContain("no data received for 0.1 s");
    expect(opened.requests).toHaveLength(2);
  });
});

describe("the request for a text", () => {
  test("returns the text, or undefined when the file does not exist", async () => {
    const opened = await site();
    opened.files.set("SHA256SUMS", Buffer.from("sums\n"));
    expect(await fetchText(`${opened.base}/SHA256SUMS`, limits)).toBe("sums\n");
    expect(await fetchText(`${opened.base}/nothing`, limits)).toBeUndefined();
  });

  test("fails when the site returns an error or refuses the connection", async () => {
    const opened = await site();
    opened.fault = (_request, response) => response.writeHead(500).end() !== undefined;
    expect((await failure(() => fetchText(`${opened.base}/x`, limits))).message).toMatch(/: it answered 500$/);
    await opened.close();
    expect((await failure(() => fetchText(`${opened.base}/x`, limits))).message).toContain("ECONNREFUSED");
  });
});

describe("the check whether a site is reachable", () => {
  test("succeeds when the site accepts connections", async () => {
    const { base } = await site();
    await expect(reach(base)).resolves.toBeUndefined();
  });

  test("fails when the port is closed, the name is unknown or the host does not respond", async () => {
    const { base, close } = await openSite();
    await close();
    expect((await failure(() => reach(base))).message).toContain("ECONNREFUSED");
    // A label of this length is refused without a query to a name server.
    expect((await failure(() => reach(`https://${"x".repeat(64)}.invalid/x`))).code).toBe("E_RELEASE_UNREACHABLE");
    const port = await unresponsivePort();
    expect((await failure(() => reach(`https://127.0.0.1:${port}/x`, 200))).message).toContain(
      "no answer within 0.2 s",
    );
  });
});
