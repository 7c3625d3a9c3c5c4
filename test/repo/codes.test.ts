/** The documentation has a section for every error code, and none for other codes. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";
import { catalogue } from "../../src/base/errors/catalogue.ts";

const root = fileURLToPath(new URL("../../", import.meta.url));
const page = readFileSync(join(root, "docs/reference/errors.md"), "utf8");
const sections = page.split(/^## /m).slice(1);
const documented = sections.map((section) => section.slice(0, section.indexOf("\n")).trim());
const codes = Object.keys(catalogue);

const product = readdirSync(join(root, "src"), { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile() && entry.name.endsWith(".ts"))
  .map((entry) => join(entry.parentPath, entry.name))
  .filter((path) => path !== join(root, "src/base/errors/catalogue.ts"))
  .map((path) => readFileSync(path, "utf8"));

describe("docs/reference/errors.md", () => {
  it("has a section for every code", () => {
    expect(codes.filter((code) => !documented.includes(code))).toEqual([]);
  });

  it("has no section for a code that does not exist", () => {
    expect(documented.filter((heading) => !codes.includes(heading))).toEqual([]);
  });

  it("has no duplicate or empty section", () => {
    expect(documented.filter((heading, index) => documented.indexOf(heading) !== index)).toEqual([]);
    expect(
      sections.filter((section) => section.trim().split("\n").length < 2).map((section) => section.trim()),
    ).toEqual([]);
  });
});

describe("the catalogue", () => {
  it("has codes in upper case that begin with E_", () => {
    expect(codes.filter((code) => !/^E_[A-Z0-9]+(_[A-Z0-9]+)*$/.test(code))).toEqual([]);
  });

  it("has no unused code", () => {
    const used = new Set(product.flatMap((text) => text.match(/\bE_[A-Z0-9_]+\b/g) ?? []));
    expect(codes.filter((code) => !used.has(code))).toEqual([]);
  });

  it("has a title and a next step for every code, in lower case and without a full stop", () => {
    const entries = Object.entries(catalogue).map(([code, { title, next }]) => ({ code, title, next }));
    expect(entries.filter(({ title, next }) => title.length < 10 || next.length < 10).map(({ code }) => code)).toEqual(
      [],
    );
    expect(
      entries.filter(({ title }) => title.endsWith(".") || /^[A-Z][a-z]/.test(title)).map(({ code }) => code),
    ).toEqual([]);
    expect(
      entries.filter(({ next }) => next.endsWith(".") || /^[A-Z][a-z]/.test(next)).map(({ code }) => code),
    ).toEqual([]);
  });
});
