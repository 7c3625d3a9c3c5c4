import { describe, expect, test } from "vitest";
import { environmentFileOf } from "../../src/adapters/host/places/systemd/environment-file.ts";
import {
  environmentFilesOf,
  serviceSection,
  startedBy,
  expanded,
  splitWords,
} from "../../src/adapters/host/places/systemd/unit-file.ts";

const unit = (...texts: string[]): string[] => texts;
const nothing = (): undefined => undefined;

describe("the words of a line in a unit", () => {
  test.each([
    ["a b", ["a", "b"]],
    [`--name="a b" 'c d'`, ["--name=a b", "c d"]],
    [String.raw`a\x20b \"q\"`, [String.raw`a\x20b`, '"q"']],
    [`""`, [""]],
    [`"not closed`, ["not closed"]],
    ["  ", []],
  ])("%j", (line, words) => {
    expect(splitWords(line)).toEqual(words);
  });

  test("replace variables in braces in place, and split a separate variable into words", () => {
    const missing: string[] = [];
    const variables = { A: "x y", B: "1" };
    const fill = (word: string): string[] => expanded(word, variables, (name) => missing.push(name));
    expect(fill("--n=${A}")).toEqual(["--n=x y"]);
    expect(fill("$A")).toEqual(["x", "y"]);
    expect(fill("--n=$A")).toEqual(["--n=$A"]);
    expect(fill("--n=$${A}")).toEqual(["--n=${A}"]);
    expect(fill("${C}-${B}")).toEqual(["-1"]);
    expect(fill("$C")).toEqual([]);
    expect(missing).toEqual(["C", "C"]);
  });
});

describe("a unit with its drop-ins", () => {
  const base = `# by hand
[Unit]
Description=x
ExecStart=/not/here
[Service]
Environment=A=1 "B=two words"
EnvironmentFile=-/etc/default/%p
ExecStart=/usr/bin/etcd \\
  --name=\${NAME} \\
  # why this is here
  --data-dir=/var/lib/etcd
[Install]
WantedBy=multi-user.target
`;

  test("starts the command in its lines, which can have continuations and comments", () => {
    const section = serviceSection(unit(base), { p: "etcd" });
    expect(environmentFilesOf(section)).toEqual(["/etc/default/etcd"]);
    const started = startedBy(section, (path) => (path === "/etc/default/etcd" ? "NAME=a\nA=2\n" : undefined));
    expect(started.arguments).toEqual(["/usr/bin/etcd", "--name=a", "--data-dir=/var/lib/etcd"]);
    expect(started.environment).toEqual({ A: "2", B: "two words", NAME: "a" });
    expect(started.unset).toEqual([]);
  });

  test("reports a variable that is not set", () => {
    expect(startedBy(serviceSection(unit(base)), nothing)).toMatchObject({
      arguments: ["/usr/bin/etcd", "--name=", "--data-dir=/var/lib/etcd"],
      unset: ["NAME"],
    });
  });

  test("clears a list at an empty assignment in a drop-in", () => {
    const dropIn = "[Service]\nExecStart=\nExecStart=-/opt/etcd --name=b\nEnvironment=\nEnvironment=C=3\n";
    const started = startedBy(serviceSection(unit(base, dropIn)), nothing);
    expect(started.arguments).toEqual(["/opt/etcd", "--name=b"]);
    expect(started.environment).toEqual({ C: "3" });
  });

  test("keeps an unknown specifier, and reads %% as a percent sign", () => {
    const section = serviceSection(unit("[Service]\nExecStart=/etcd --name=%H --x=100%%\n"), {});
    expect(startedBy(section, nothing).arguments).toEqual(["/etcd", "--name=%H", "--x=100%"]);
  });

  test("does not throw for malformed text", () => {
    for (const text of ["", "[Service", "ExecStart=x", "[Service]\nExecStart=\\", "\\\n\\\n", "[Service]\n=\n\0"]) {
      expect(startedBy(serviceSection(unit(text)), nothing).arguments).toEqual([]);
    }
  });
});

describe("an environment file", () => {
  test("is parsed as systemd parses it", () => {
    const text = `# comment
; another
ETCD_NAME=etcd1
ETCD_DATA_DIR="/var/lib/etcd"
ETCD_LIST='a,b'
  INDENTED = yes
ESCAPED=a\\ b
LONG=one,\\
two
QUOTED="say \\"hi\\""
no assignment
1X=no
`;
    expect(environmentFileOf(text)).toEqual({
      ETCD_NAME: "etcd1",
      ETCD_DATA_DIR: "/var/lib/etcd",
      ETCD_LIST: "a,b",
      INDENTED: "yes",
      ESCAPED: "a b",
      LONG: "one,two",
      QUOTED: 'say "hi"',
    });
  });
});
