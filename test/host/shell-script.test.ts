/**
 * What is sent to a host means the same as the `.sh` file that a reviewer reads.
 * @module-tag slow
 */
import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";
import { scriptStatus } from "../../src/adapters/host/commands/command.ts";
import { quote } from "../../src/adapters/host/quote.ts";
import { scriptFiles } from "../../src/adapters/host/script-files.ts";
import { scriptLine, scriptText, shellScript } from "../../src/adapters/host/shell-script.ts";

const files = [...scriptFiles()];

/** The commands as bash has parsed them, without comments and layout. Nothing of the text runs. */
function parsed(text: string): string {
  // With a socket as its input, bash would read the user's .bashrc.
  const printed = spawnSync("bash", ["--norc", "-c", `parsed() {\n${text}\n}; declare -f parsed`], {
    encoding: "utf8",
  });
  expect(printed).toMatchObject({ status: 0, stderr: "" });
  return printed.stdout;
}

describe("a script that is sent", () => {
  it.each(files)("ends with the commands of its file, and includes nothing on the host: %s", (file, text) => {
    const lines = text.split("\n");
    const ownPart = lines.slice(lines.findLastIndex((line) => line.startsWith(". ")) + 1).join("\n");
    expect(parsed(scriptText(file))).toContain(parsed(ownPart).replace(/^.*\n.*\n/, ""));
    expect(scriptText(file)).not.toMatch(/^\s*(#|\. )/m);
  });

  it("contains a file once that two others include", () => {
    expect(scriptText("host/scripts/put-files.sh").match(/^is_root\(\)/gm)).toHaveLength(1);
  });

  const oneLiners = [
    "host/scripts/shell-loop.sh",
    ...files.map(([file]) => file).filter((file) => file.startsWith("vault/")),
  ];

  it.each(oneLiners)("has the same commands as one line: %s", (file) => {
    expect(scriptLine(file)).not.toContain("\n");
    expect(parsed(scriptLine(file))).toBe(parsed(scriptText(file)));
  });

  it("is refused as one line when a login shell could change it", () => {
    expect(() => scriptLine("host/scripts/lease.sh")).toThrow("has a character that a login shell may change");
  });
});

describe("arguments", () => {
  it("arrive as they are", () => {
    const values = ["", "it's", "a b\n# c", "$(id) `id` \\ *"];
    const script = `${shellScript("host/scripts/lib/fail.sh", [...values.map(quote), 1.5])}\nprintf '%s|' "$@"`;
    expect(spawnSync("sh", ["-c", script], { encoding: "utf8" }).stdout).toBe(`${values.join("|")}|1.5|`);
  });

  it.each(["", "word", "'a' 'b'", "'a'; id", "'open", "1\n", Number.NaN])("are refused unless quoted: %j", (word) => {
    expect(() => shellScript("host/scripts/link.sh", [word])).toThrow("is not quoted");
  });
});

it.each([
  ["fail_digest_mismatch", scriptStatus.digestMismatch],
  ["fail_in_the_way", scriptStatus.inTheWay],
  ["fail_missing_program", scriptStatus.missingProgram],
  ["fail_untrusted_link", scriptStatus.link],
])("%s exits with the status that quorate expects", (name, status) => {
  expect(spawnSync("sh", ["-c", `${scriptText("host/scripts/lib/fail.sh")}\n${name} x`]).status).toBe(status);
});
