import { describe, expect, it } from "vitest";
import { printable } from "../../src/render/printable.ts";
import { coloured } from "../../src/render/style.ts";
import { spread, spreadLines, table } from "../../src/render/table.ts";
import { wrap } from "../../src/render/wrap.ts";

describe("a table", () => {
  it("has columns as wide as their widest cell", () => {
    expect(
      table([
        ["NAME", "ROLE"],
        ["etcd1", "leader"],
        ["b", "-"],
      ]),
    ).toEqual(["NAME   ROLE", "etcd1  leader", "b      -"]);
  });

  it("ignores colours when it computes the width of a column", () => {
    const [heading, row] = table([
      ["A", "B"],
      [coloured.green("yes"), "b"],
    ]);
    expect([heading, printable(row ?? "")]).toEqual(["A    B", "\u001b[32myes\u001b[39m  b"]);
  });

  it("aligns Japanese text, which takes two columns a character", () => {
    const rows = [
      ["NAME", "KEY"],
      ["認証局", "rsa"],
      ["ca", "ec"],
    ];
    expect(table(rows)).toEqual(["NAME    KEY", "認証局  rsa", "ca      ec"]);
  });

  it("wraps cells when it is too wide", () => {
    const rows = [
      ["NAME", "UNIT", "LAG"],
      ["a", "failed, not enabled", "3"],
    ];
    expect(table(rows, 24)).toEqual(["NAME  UNIT           LAG", "a     failed, not    3", "      enabled"]);
  });

  it("puts a column below its row when wrapping is not enough", () => {
    const rows = [
      ["NAME", "DATA", "LAG"],
      ["a", "/var/lib/etcd/data", "3"],
    ];
    expect(table(rows, 26)).toEqual(["NAME  LAG", "a     3", "  DATA  /var/lib/etcd/data"]);
  });
});

describe("spread", () => {
  it("puts two texts at both ends of a line", () => expect(spread("left", "right", 14)).toBe("left     right"));
  it("keeps two spaces between texts that are too long", () => expect(spread("left", "right", 4)).toBe("left  right"));
});

describe("wrap", () => {
  it("keeps a command on one line", () =>
    expect(wrap("then run `quorate up --yes` again", 12)).toEqual(["then run", "`quorate up --yes`", "again"]));
  it("breaks Japanese text, which has no spaces", () => expect(wrap("応答しません", 8)).toEqual(["応答しま", "せん"]));
  it("does not change the characters of a path", () =>
    expect(wrap("read /srv/\u304b\u3099 again", 8).join(" ")).toBe("read /srv/\u304b\u3099 again"));
  it("gives the escape codes of a host no effect", () =>
    expect(wrap("\u001b[8mone two", 8).map(printable)).toEqual(["␛[8mone", "two"]));
  it("breaks a long text between words", () => expect(wrap("one two three", 8)).toEqual(["one two", "three"]));
  it("does not break a word that is longer than the line", () =>
    expect(wrap("a abcdefghij b", 4)).toEqual(["a", "abcdefghij", "b"]));
});

it("a remark follows the whole of a wrapped text, although its first line has room", () => {
  expect(spreadLines("! ", "move it to /var/lib/etcd.aside-1", "risky", 30)).toEqual([
    "! move it to",
    "  /var/lib/etcd.aside-1  risky",
  ]);
});
