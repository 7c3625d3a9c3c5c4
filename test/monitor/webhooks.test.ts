/**
 * Formats, headers and refusals of webhooks, against servers on loopback that stand for the receivers.
 * @module-tag slow
 */
import { once } from "node:events";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeEach, describe, expect, test } from "vitest";
import type { QuorateErrors } from "../../src/base/errors/errors.ts";
import { digestOf } from "../../src/base/files/digest.ts";
import { emptyMemory, type Notification } from "../../src/serve/monitor/memory.ts";
import { notificationOf } from "../../src/serve/monitor/notify/alerts.ts";
import { channelsOf, type Channel } from "../../src/serve/monitor/notify/channels.ts";
import { deliver } from "../../src/serve/monitor/notify/deliver.ts";
import type { Watched } from "../../src/serve/monitor/watched.ts";
import { readConfigFile } from "../../src/serve/web/config-file.ts";
import { Simulated } from "./simulated.ts";
import { eventually, startMonitor } from "./started.ts";

let got: { readonly headers: IncomingHttpHeaders; readonly body: Notification }[];
let statusFor: (body: Notification) => number;
const server = createServer(async (request, response) => {
  const body = JSON.parse(await text(request)) as Notification;
  const status = statusFor(body);
  if (status < 300) got.push({ headers: request.headers, body });
  response.writeHead(status).end(JSON.stringify(request.headers));
});
await once(server.listen(0, "127.0.0.1"), "listening");
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/hook`;
const folder = mkdtempSync(join(tmpdir(), "quorate-webhooks-"));
beforeEach(() => {
  got = [];
  statusFor = () => 202;
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

function settingsWith(webhooks: string) {
  writeFileSync(join(folder, "serve.yaml"), `notify:\n  after: 100ms\n  webhooks: ${webhooks}\n`);
  return readConfigFile(folder, "serve.yaml", { TOKEN: "hunter2\n", TWO_LINES: "hunter2\nb" });
}
const channelsWith = (webhooks: string): Channel[] =>
  channelsOf({ settings: settingsWith(webhooks), cwd: folder, env: {} });

const message = "<!channel> [b](x) & c";
const about = (subject: string, status: Notification["status"]): Notification =>
  notificationOf(
    "prod",
    { kind: "member-down", subject, severity: "warning", message, next: "quorate status", since: 0 },
    status,
  );

async function bodiesWith(fields: string): Promise<unknown[]> {
  const [channel] = channelsWith(`[{ url: "${url}", ${fields} }]`);
  await channel!.send(about("b", "firing"));
  await channel!.send(about("b", "resolved"));
  return got.map(({ body }) => body);
}

describe("a format", () => {
  test("is the notification itself by default, with the key that earlier releases stored", async () => {
    const notification = about("b", "firing");
    for (const written of [url, `[${url}, ${url}]`, `[{ url: "${url}", format: json }]`]) {
      const channels = channelsWith(written);
      expect(channels.map(({ key }) => key)).toEqual([digestOf(url)]);
      await channels[0]!.send(notification);
      expect(got.pop()?.body).toEqual(notification);
    }
  });

  test("for Slack has no mention and no markup", async () => {
    expect(await bodiesWith("format: slack")).toEqual([
      { text: "[warning] prod: &lt;!channel&gt; [b](x) &amp; c\nNext: quorate status", mrkdwn: false },
      { text: "[resolved] prod: &lt;!channel&gt; [b](x) &amp; c", mrkdwn: false },
    ]);
  });

  test("for Teams is a card of plain text", async () => {
    const card = (...runs: object[]): object => ({
      type: "message",
      attachments: [
        {
          contentType: "application/vnd.microsoft.card.adaptive",
          content: {
            type: "AdaptiveCard",
            version: "1.2",
            body: runs.map((run) => ({ type: "RichTextBlock", inlines: [{ type: "TextRun", ...run }] })),
          },
        },
      ],
    });
    expect(await bodiesWith("format: teams")).toEqual([
      card(
        { text: `[warning] prod: ${message}`, weight: "bolder", color: "warning" },
        { text: "Next: quorate status" },
      ),
      card({ text: `[resolved] prod: ${message}`, weight: "bolder", color: "good" }),
    ]);
  });

  test("for PagerDuty resolves the event that it has triggered", async () => {
    const event = { routing_key: "hunter2", dedup_key: about("b", "firing").id };
    const payload = { summary: `[warning] prod: ${message}`, source: "prod", severity: "warning", component: "b" };
    expect(await bodiesWith('format: pagerduty, routing-key: "${TOKEN}"')).toMatchObject([
      { ...event, event_action: "trigger", payload },
      { ...event, event_action: "resolve" },
    ]);
  });
});

describe("the settings", () => {
  test("may name one URL for two services", () => {
    const service = (key: string): string => `{ url: "${url}", format: pagerduty, routing-key: ${key} }`;
    expect(new Set(channelsWith(`[${service("a")}, ${service("b")}]`).map(({ key }) => key)).size).toBe(2);
  });

  test.each([
    ["[{ url: http://a.example, format: slak }]", "did you mean `slack`?"],
    ["[{ url: http://a.example, header: {} }]", "did you mean `headers`?"],
    ["[{ format: slack }]", "`url` is missing"],
    ["[{ url: http://a.example, format: pagerduty }]", "`routing-key` is missing"],
    ["[{ url: http://a.example, routing-key: hunter2 }]", "only with `format: pagerduty`"],
    ['[{ url: http://a.example, headers: { Authorization: "${TWO_LINES}" } }]', "one line of ASCII text"],
    ['[{ url: http://a.example, headers: "Authorization: hunter2" }]', "a mapping"],
    ["[{ url: http://a.example, headers: { Host: hunter2 } }]", "except Host"],
    ["[{ url: a.example/hunter2 }]", "begins with http://"],
    ["[a.example/hunter2]", "begins with http://"],
    ["a.example/hunter2", "begins with http://"],
  ])("%s are refused in one error, without a secret", async (webhooks, words) => {
    const { problems } = await (async () => settingsWith(webhooks))().then(
      () => expect.unreachable(),
      (error: QuorateErrors) => error,
    );
    const said = JSON.stringify(problems.map((problem) => [problem.message, problem.next, problem.details]));
    expect(problems.map(({ details }) => details.line)).toEqual([3]);
    expect(said).toContain(words);
    expect(said).not.toContain("hunter2");
  });
});

describe("a refused message", () => {
  /** Only what `deliver` uses of a watched cluster. */
  function outboxOf(...notifications: Notification[]) {
    const channel = channelsWith(url)[0]!;
    const outbox = notifications.map((notification) => ({ channel: channel.key, notification }));
    const lines: string[] = [];
    const watched = {
      ownsMemory: true,
      memory: { ...emptyMemory(), outbox },
      signal: new AbortController().signal,
      save: async () => undefined,
      finishSaving: async () => undefined,
      log: (_level: string, line: string) => lines.push(line),
    } as unknown as Watched;
    return { lines, deliver: () => deliver(watched, channel), waiting: () => watched.memory.outbox.length };
  }
  const accepted = (): string[] => got.map(({ body }) => `${body.status} ${body.subject}`);

  test("holds up no later one, and is dropped with an error once the receiver accepts others", async () => {
    statusFor = ({ subject }) => (subject === "a" ? 400 : 200);
    const outbox = outboxOf(about("a", "firing"), about("b", "firing"), about("c", "firing"));
    await outbox.deliver();
    expect([accepted(), outbox.waiting()]).toEqual([["firing b", "firing c"], 0]);
    expect(outbox.lines).toEqual([expect.stringContaining("dropped a notification")]);
  });

  test("is kept while the receiver refuses all, and is then sent in order", async () => {
    statusFor = () => 401;
    const outbox = outboxOf(about("a", "firing"), about("a", "resolved"));
    await expect(outbox.deliver()).rejects.toThrow("HTTP status 401");
    statusFor = () => 200;
    await outbox.deliver();
    expect([accepted(), outbox.waiting()]).toEqual([["firing a", "resolved a"], 0]);
  });

  test("is sent when the receiver has just recovered, but never after its own end", async () => {
    let requests = 0;
    statusFor = () => ((requests += 1) <= 2 ? 404 : 200);
    const outbox = outboxOf(about("a", "firing"), about("b", "firing"), about("a", "resolved"));
    await outbox.deliver();
    expect([accepted(), outbox.waiting()]).toEqual([["resolved a", "firing b"], 0]);
  });

  test.each([408, 429, 503])("with the status %i keeps its place", async (status) => {
    statusFor = ({ subject }) => (subject === "a" ? status : 200);
    const outbox = outboxOf(about("a", "firing"), about("b", "firing"));
    await expect(outbox.deliver()).rejects.toThrow(`HTTP status ${status}`);
    expect([accepted(), outbox.waiting()]).toEqual([[], 2]);
  });
});

test("headers and keys reach the receiver, and neither the log nor the state", async () => {
  const site = new Simulated(folder);
  const world = await site.add("one");
  const login = url.replace("//", "//ann:other@");
  const { notify } = settingsWith(
    `[{ url: "${login}", format: pagerduty, routing-key: "\${TOKEN}", headers: { Authorization: "Bearer \${TOKEN}" } }]`,
  );
  const monitor = await startMonitor(folder, site.open, { clusters: ["one.yaml"], pace: { api: "100ms" }, notify });
  try {
    statusFor = () => 403;
    world.machine("b").powerOff();
    await eventually(() => monitor.lines.join()).toContain("HTTP status 403");
    const states = readdirSync(join(folder, ".serve/clusters")).filter((name) => /^\w+\.json$/.test(name));
    const stored = states.map((name) => readFileSync(join(folder, ".serve/clusters", name), "utf8")).join();
    expect(stored).toContain('"status":"firing"');
    expect(JSON.stringify([stored, monitor.lines, monitor.list()])).not.toContain("hunter2");
    statusFor = () => 202;
    await eventually(() => got[0]?.headers.authorization).toBe("Bearer hunter2");
  } finally {
    await monitor.close();
  }
});
