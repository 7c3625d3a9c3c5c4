/** @module-tag slow */
import { spawnSync } from "node:child_process";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { traceStart } from "../../src/engine/observe/shell/trace.ts";
import { readScripts, startBehindScript } from "../../src/engine/observe/start-script.ts";

const inShell = (script: string, environment = {}) => ({ arguments: ["sh", "-c", script], environment });
const traced = (script: string) => traceStart(inShell(script)).commands.map((one) => one.arguments.join(" "));

/** `expr WORD` prints its word. `expr 0` fails, which the trace cannot know. */
const { script } = fc.letrec<{ script: string }>((tie) => {
  const inner = tie("script");
  const simple = fc.constantFrom(
    ...["true", "false", "exit 1", "set -e", "set +e", "a=x", "a=y", "a=", 'a="$(echo z)"', "expr 0", "expr 1"],
    ...['[ "$a" = x ]', '[ -z "$a" ]', 'test ! -n "$a" -o "$a" != y', 'expr "v${a:-d}"', 'expr "w${a%x}"'],
    "[ -n x y",
  );
  const compound = fc
    .tuple(inner, inner, inner)
    .chain(([a, b, c]) =>
      fc.constantFrom(
        `${a}; ${b}; ${c}`,
        `{ ${a}; } && { ${b}; } || { ${c}; }`,
        `if ${a}; then ${b}; else ${c}; fi`,
        `if ! { ${a}; }; then ${b}; fi; ${c}`,
        `( ${a} ); ${b}`,
        `case $a in x | z) ${a} ;; *) ${b} ;; esac`,
        `for i in 1 2 3; do ${a}; ${b}; done; ${c}`,
      ),
    );
  return { script: fc.oneof({ maxDepth: 3 }, simple, compound, compound) };
});

test("every program that a real shell starts is in the trace", async () => {
  await fc.assert(
    fc.property(script, (text) => {
      const printed = spawnSync("sh", ["-c", `a=; ${text}`], { encoding: "utf8" })
        .stdout.split("\n")
        .filter(Boolean);
      const patterns = traced(`a=; ${text}`).map((line) => new RegExp(`^${line.slice(5).replaceAll("\0", ".*")}$`));
      expect(printed.filter((word) => !patterns.some((pattern) => pattern.test(word)))).toEqual([]);
    }),
  );
});

test.each([
  ["f() { return 1; }; if f; then one; else two; fi", ["two"]],
  ["if [ -e /a && -e /b ]; then one; fi; two", ["two"]],
  ["[ -e /a $(one) && two", ["one", "two"]],
  ["unused() { one; }; exec two; three", ["two"]],
  ["etcd --name a & one; etcd --name b; two", ["etcd --name a", "one", "etcd --name b"]],
  ["env A=1 docker run img etcd --name a; two", ["docker run img etcd --name a", "two"]],
  ["cat >notes <<END\none\nEND", ["cat"]],
  ["h=kv-12; one ${h##*[^0-9]} ${h%-*}", ["one 12 kv"]],
  ['a=(--x); a+=(--y); [[ $a == --x* ]] && one "${a[@]}"', ["one --x --y"]],
  ['f="--x"; if one; then f="$f --y"; fi; two $f', ["one", "two --x \0"]],
  ["until one; do two; done; while true; do break; done; three", ["one", "two", "three"]],
])("the trace of %j is %j", (text, commands) => {
  expect(traced(text)).toEqual(commands);
});

test.each(["f() { f; f; }; f", "if then fi ("])("the trace of %j ends, and says that it is cut", (text) => {
  expect(traceStart(inShell(text)).isCut).toBe(true);
});

test("etcd's flags are found through a launcher, a script and the file that it sources", async () => {
  const files = new Map([
    [
      "/s/start.sh",
      '#!/bin/bash\r\n. "$(dirname "$0")/env"\r\nexec gosu etcd etcd --name "$(hostname)" --data-dir $D "$@"',
    ],
    ["/s/env", ": ${D:=/data}"],
  ]);
  const start = { arguments: ["tini", "--", "/s/start.sh", "--debug"], environment: { HOSTNAME: "kv-0" } };
  const scripts = await readScripts([start], async (path) => files.get(path));
  expect(startBehindScript(start, scripts).arguments.join(" ")).toBe("etcd --name kv-0 --data-dir /data --debug");
});
