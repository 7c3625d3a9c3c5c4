import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { QuorateErrors } from "../../src/base/errors/errors.ts";
import { readConfigFile } from "../../src/serve/web/config-file.ts";
import { configSchema } from "../../src/serve/web/config-schema.ts";
import { resolveConfig } from "../../src/serve/web/config.ts";
import { tlsOf } from "../../src/serve/web/tls.ts";
import { newFolder } from "./site.ts";

async function read(text: string) {
  const folder = newFolder();
  writeFileSync(join(folder, "serve.yaml"), text);
  return readConfigFile(folder, "serve.yaml", {});
}

it("listens on loopback by default", async () =>
  expect(resolveConfig(await read(""), "/srv")).toMatchObject({ url: "http://127.0.0.1:9379", isLocal: true }));

it.each(["0.0.0.0:443", ":9379", "[::]:9379", "192.0.2.1:9379", "ops.example:9379"])("has TLS at %s", (listen) =>
  expect(resolveConfig({ listen }, "/srv")).toMatchObject({ tls: "own", isLocal: false }),
);

it.each(["", "0", "65536", ":", "::1:9379", "localhost", "http://a:1"])("refuses the address %j", (listen) =>
  expect(() => resolveConfig({ listen }, "/srv")).toThrow("cannot listen at"),
);

it("reports every problem of the file with its line", async () => {
  const text = "listen: nowhere\npace:\n  host: 1m\nusers:\n  ann: operater\n  ../bob: viewer\n";
  const { problems } = (await read(text).catch((error: unknown) => error)) as QuorateErrors;
  expect(problems.map(({ details }) => details)).toMatchObject([
    { where: "serve.yaml", line: 1, found: '"nowhere"' },
    { line: 3, next: "did you mean `hosts`?" },
    { line: 5, next: "did you mean `operator`?" },
    { line: 6, expected: expect.stringContaining("user names") },
  ]);
});

it("refuses a user without a role", async () => {
  const reading = read("users:\n  ann: operator\n  bob:\n");
  await expect(reading).rejects.toMatchObject({
    problems: [{ message: "the user bob has no role", details: { line: 3 } }],
  });
});

it("takes one value in place of a list, and a port on every address", async () => {
  const file = await read("listen: :9379\nnames: ops.example\nclusters: a.yaml\nnotify: {mail: ops@example.org}\n");
  expect(resolveConfig(file, "/srv")).toMatchObject({
    host: "0.0.0.0",
    url: "https://ops.example:9379",
    monitor: { clusters: ["a.yaml"], notify: { mail: ["ops@example.org"] } },
  });
});

it("does not take a command with its arguments for the name of a program", async () => {
  await expect(read("notify: {command: logger -t quorate}\n")).rejects.toThrow("command cannot be");
});

it("has every field in the example of its guide", async () => {
  const guide = readFileSync(new URL("../../docs/serve.md", import.meta.url), "utf8");
  const example = await read(/```yaml\n([^`]*)/.exec(guide)![1]!);
  expect(Object.keys(example)).toEqual(Object.keys(configSchema.shape));
});

it("keeps its own certificate until it lacks a name or nears its end", async () => {
  const config = resolveConfig({ listen: "ops.example:9379" }, newFolder());
  mkdirSync(config.listenerDir, { recursive: true });
  const first = await tlsOf(config);
  expect(await tlsOf(config)).toEqual(first);
  const second = await tlsOf({ ...config, names: [...config.names, "new.example"] });
  expect(second).not.toEqual(first);
  expect(await tlsOf(config, Date.now() + 800 * 86_400_000)).not.toEqual(second);
});
