/**
 * Scripted attacks on the server, over real connections.
 * @module-tag promise/page
 */
import { mkdirSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { auditFileOf } from "../../src/serve/web/serve.ts";
import { caFileOf } from "../../src/serve/web/tls.ts";
import { until } from "../support/until.ts";
import { ask } from "./served.ts";
import { startSite } from "./site.ts";

const body = { digest: "abc", name: "prod" };
const apply = "/api/clusters/prod/apply";
const actions = ["apply", "backup", "defragment", "drill", "rehearse"].map((action) => `/api/clusters/prod/${action}`);
const reads = ["/api/events", "/api/events/prod", "/api/events/prod/a-run", "/api/clusters/prod/runs"];
const sessionIn = ({ text }: { text: string }): string => (JSON.parse(text) as { session: string }).session;

describe("roles", () => {
  it.each([
    ...reads.map((path) => [path, undefined, 200, 200] as const),
    ["/api/audit", undefined, 403, 200] as const,
    ...actions.flatMap((path) => [[`${path}/plan`, body, 403, 200] as const, [path, body, 403, 202] as const]),
  ])("decide who may call %s", async (path, body, viewer, operator) => {
    const site = await startSite();
    const statuses = [];
    for (const token of [undefined, "x".repeat(43), site.viewer, site.operator])
      statuses.push((await site.ask(path, { token, body })).status);
    expect(statuses).toEqual([401, 401, viewer, operator]);
    expect(site.performed).toHaveLength(operator === 202 ? 1 : 0);
  });
});

describe("logs and names of keys", () => {
  it("are sent only to an operator, and read only at an operator's request", async () => {
    const site = await startSite();
    const asked: string[] = [];
    site.monitor.examination = () => ({ isRunning: false, logs: { a: ["a line of the log"] } });
    site.monitor.examine = (id) => void asked.push(id);
    const answers = [];
    for (const token of [undefined, site.viewer, site.operator]) {
      const { text } = await site.ask("/api/events/prod", { token });
      const { status } = await site.ask("/api/clusters/prod/examine", { token, body: {} });
      answers.push([text.includes("a line of the log"), status]);
    }
    expect(answers).toEqual([
      [false, 401],
      [false, 403],
      [true, 202],
    ]);
    expect(asked).toEqual(["prod"]);
  });
});

describe("no run starts, even with an operator's token,", () => {
  it.each([
    ["by GET", { body: undefined }, 404],
    ["from another origin", { headers: { origin: "https://evil.example" } }, 403],
    ["from another port of the same host", { headers: { origin: "http://127.0.0.1:1" } }, 403],
    ["from a sandboxed frame", { headers: { origin: "null" } }, 403],
    ["from a sibling site", { headers: { "sec-fetch-site": "same-site" } }, 403],
    ["by a form", { headers: { "content-type": "text/plain; application/json" } }, 403],
    ["after DNS rebinding", { headers: { host: "evil.example", origin: "http://evil.example" } }, 403],
    ["under a name that begins like a known one", { headers: { host: "localhost.evil.example" } }, 403],
    ["with another name typed", { body: { ...body, name: "yes" } }, 400],
    ["without the digest of a plan", { body: { name: "prod" } }, 400],
    ["with a huge body", { body: { ...body, more: "x".repeat(10_000) } }, 413],
    ["for an action that the page does not offer", { path: "/api/clusters/prod/destroy" }, 404],
  ])("%s", async (_, attack, status) => {
    const site = await startSite();
    const answer = await site.ask(apply, { token: site.operator, body, ...attack });
    expect([answer.status, site.performed]).toEqual([status, []]);
    expect(answer.headers["access-control-allow-origin"]).toBeUndefined();
    expect(site.audited()).toMatchObject([{ user: "operator", from: "127.0.0.1" }]);
  });

  it("when the audit trail cannot be written, although the page can still be read", async () => {
    const site = await startSite();
    mkdirSync(auditFileOf(site.config));
    expect((await site.ask(apply, { token: site.operator, body })).text).toContain("E_AUDIT");
    expect(site.performed).toEqual([]);
    expect((await site.ask("/api/events", { token: site.viewer })).text).toContain('"prod"');
  });
});

describe("the server", () => {
  it.each(["/", "/metrics", "/api/events", "/nothing"])("forbids framing and inline code for %s", async (path) => {
    const { headers } = await (await startSite()).ask(path);
    expect(String(headers["content-security-policy"]).split("; ")).toEqual(
      expect.arrayContaining(["default-src 'none'", "script-src 'self'", "style-src 'self'", "frame-ancestors 'none'"]),
    );
    expect(headers).toMatchObject({ "x-content-type-options": "nosniff", "cache-control": "no-store" });
  });

  it.each(["/../../package.json", "/%2e%2e/index.js", "/.quorate/_serve/tokens/operator"])("has no %s", async (path) =>
    expect((await (await startSite()).ask(path)).status).toBeOneOf([400, 404]),
  );

  it("keeps secrets out of its log and its files, and accepts none in a URL", async () => {
    const site = await startSite();
    const code = site.serving.signInLink().split("#code=")[1]!;
    const session = sessionIn(await site.ask("/api/sign-in", { body: { token: code } }));
    expect((await site.ask(`/api/events?token=${site.operator}`)).status).toBe(401);
    const files = readdirSync(site.config.listenerDir).map((name) => join(site.config.listenerDir, name));
    const written = [...site.lines, ...files.map((file) => readFileSync(file, "utf8"))].join("\n");
    expect([code, session, site.operator].filter((secret) => written.includes(secret))).toEqual([]);
    expect(files.map((file) => statSync(file).mode & 0o777)).toEqual([0o600, 0o600, 0o600]);
  });

  it("does not pass on the text of an unexpected error", async () => {
    const site = await startSite();
    site.monitor.runs = () => Promise.reject(new Error("hunter2"));
    const { status, text } = await site.ask("/api/clusters/prod/runs", { token: site.viewer });
    expect([status, text.includes("hunter2")]).toEqual([500, false]);
  });

  it("records who started which plan, before and after", async () => {
    const site = await startSite();
    await site.ask(apply, { token: site.operator, body, headers: { "x-forwarded-for": "192.0.2.1" } });
    const call = { user: "operator", from: "127.0.0.1", call: `POST ${apply}`, plan: "abc" };
    expect(site.audited()).toMatchObject(["requested", "started run-1"].map((result) => ({ ...call, result })));
    expect(site.performed).toEqual([["prod", "apply", "abc", "operator from 127.0.0.1"]]);
    expect(site.actors).toEqual(["operator"]);
  });

  it("neither fills the disk nor locks users out when tokens are guessed", async () => {
    const site = await startSite();
    await Promise.all(Array.from({ length: 80 }, (_, n) => site.ask("/api/sign-in", { body: { token: `${n}` } })));
    expect(site.audited()).toHaveLength(30);
    expect((await site.ask("/api/sign-in", { body: { token: site.viewer } })).status).toBe(200);
    expect(site.audited().at(-1)).toMatchObject({ user: "viewer", result: "ok" });
  });

  it("ends the events of a session that signs out, and of a reader that leaves", async () => {
    const site = await startSite();
    const token = sessionIn(await site.ask("/api/sign-in", { body: { token: site.viewer } }));
    const events = await fetch(`${site.url}/api/events`, { headers: { authorization: `Bearer ${token}` } });
    await site.ask("/api/events", { token: site.operator });
    await site.ask("/api/events", { token: site.operator, method: "HEAD" });
    await site.ask("/api/sign-out", { token, body: {} });
    expect(await events.text()).toContain('"fleet"');
    await until(() => site.listeners.size === 0);
  });

  it("wants a token for the metrics as soon as other machines can reach it", async () => {
    expect((await (await startSite()).ask("/metrics")).status).toBe(200);
    const site = await startSite({ names: ["Ops.Example"] });
    expect((await site.ask("/metrics")).status).toBe(401);
    expect((await site.ask("/metrics", { token: site.viewer, headers: { host: "ops.example" } })).status).toBe(200);
  });

  it("speaks only TLS with its own certificate, or with a supplied one", async () => {
    const own = await startSite({}, { secure: true });
    const [ca, pair] = [readFileSync(caFileOf(own.config)), join(own.config.listenerDir, "server.pem")];
    for (const { url } of [own, await startSite({ tls: { cert: pair, key: pair } })]) {
      expect((await ask(url, { ca })).status).toBe(200);
      await expect(ask(url.replace("https", "http"))).rejects.toMatchObject({ code: "ECONNRESET" });
    }
    const wrong = startSite({ tls: { cert: caFileOf(own.config), key: pair } });
    await expect(wrong).rejects.toMatchObject({ code: "E_SERVE_TLS" });
  });
});
