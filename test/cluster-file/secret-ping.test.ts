import { inspect } from "node:util";
import { expect, test } from "vitest";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { withoutPingUrl } from "../../src/cluster-file/text/secret-ping.ts";

const url = "https://deadman.example.org/s3cret";
const head = "name: trial\nhosts: local\nmembers: { a: {}, b: {}, c: {} }\n";
const read = (text: string, env = {}) => parseSpec(text, { file: "/site/cluster.yaml", env });

function urlOf(text: string, env = {}) {
  const ping = read(text, env).backup?.ping;
  return ping !== undefined && "url" in ping ? ping.url.reveal() : ping;
}

test.each([
  ["plain", `${head}backup:\n  ping: ${url} # the switch\n  every: 1h\n`],
  ["quoted", `${head}backup:\n  "ping": '${url}'\n  every: 1h\n`],
  ["in braces", `${head}backup: { ping: ${url}, every: 1h }\n`],
  ["folded", `${head}backup:\n  ping: >-\n    ${url}\n  every: 1h\n`],
  ["with CRLF and a byte order mark", `\uFEFF${head}backup:\n  ping: ${url}\n  every: 1h\n`.replaceAll("\n", "\r\n")],
  ["with CR", `${head}backup:\n  ping: ${url}\n  every: 1h\n`.replaceAll("\n", "\r")],
  [
    "in JSON",
    JSON.stringify({
      name: "trial",
      hosts: "local",
      members: { a: {}, b: {}, c: {} },
      backup: { ping: url, every: "1h" },
    }),
  ],
])("a URL that is written %s gives way to a variable, and the rest of the file stays", (_, text) => {
  expect(urlOf(text)).toBe(url);
  const kept = withoutPingUrl(text);
  expect(kept).not.toContain("s3cret");
  expect(urlOf(kept, { QUORATE_BACKUP_PING: url })).toBe(url);
  expect(JSON.stringify(read(kept, { QUORATE_BACKUP_PING: url }))).toBe(JSON.stringify(read(text)));
});

test.each([
  `${head}# no ping\n`,
  `${head}backup:\n  every: 1h\n  ping:\n`,
  `${head}backup:\n  every: 1h\n  ping: https://deadman.example.org/\${CHECK}\n`,
])("a file without the secret stays as it is: %j", (text) => {
  expect(withoutPingUrl(text)).toBe(text);
});

test("a machine without the variable can use the file, but no other variable may be missing", () => {
  const text = `${head}backup:\n  every: 1h\n  ping: \${PING}\n`;
  expect(urlOf(text)).toEqual({ whyUnknown: "the environment variable PING is not set" });
  expect(() => read(`${text}  zone: \${ZONE}\n`)).toThrow("ZONE is not set");
});

test.each([[`[${url}]`], [`ftp${url.slice(5)}`], [`${url} x`], [`"${url}\\n"`], [`{ url: ${url} }`]])(
  "the error for the ping %s does not show it",
  (ping) => {
    const reading = Promise.resolve().then(() => read(`${head}backup:\n  every: 1h\n  ping: ${ping}\n`));
    return expect(reading.then(String, (error) => inspect(error, { depth: 9 }))).resolves.toSatisfy(
      (shown: string) => shown.includes("backup.ping") && !shown.includes("s3cret"),
    );
  },
);

test("a spec does not print the URL", () => {
  const spec = read(`${head}backup: { every: 1h, ping: ${url} }\n`);
  expect(JSON.stringify(spec) + inspect(spec, { depth: 9 })).not.toContain("s3cret");
});
