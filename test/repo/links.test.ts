/** Links in the documentation lead to existing files and headings. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { fileURLToPath } from "node:url";
import { describe, expect, it } from "vitest";

const root = fileURLToPath(new URL("../../", import.meta.url));
const docs = readdirSync(join(root, "docs"), { recursive: true, withFileTypes: true })
  .filter((entry) => entry.isFile() && entry.name.endsWith(".md"))
  .map((entry) => relative(root, join(entry.parentPath, entry.name)));
const pages = [...readdirSync(root).filter((name) => name.endsWith(".md")), ...docs];
const text = (page: string): string => readFileSync(join(root, page), "utf8");

/** The anchors that GitHub creates for headings. */
const anchorsOf = (page: string): string[] =>
  [...text(page).matchAll(/^#+ (.*)$/gm)].map(([, heading = ""]) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N}\s_-]/gu, "")
      .replace(/\s/g, "-"),
  );

const links = pages.flatMap((page) =>
  [...text(page).matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = ""]) => ({ page, target }))
    .filter(({ target }) => !/^[a-z]+:/.test(target)),
);

describe("the documentation", () => {
  it("contains pages and links", () => {
    expect(pages.length).toBeGreaterThan(10);
    expect(links.length).toBeGreaterThan(20);
  });

  it("links only to existing files and headings", () => {
    const dead = links.filter(({ page, target }) => {
      const [path = "", anchor] = target.split("#");
      const file = path === "" ? page : relative(root, join(root, dirname(page), path));
      if (!existsSync(join(root, file))) return true;
      return anchor !== undefined && !anchorsOf(file).includes(anchor);
    });
    expect(dead).toEqual([]);
  });

  it("links from packaged pages only to packaged files", () => {
    const { files } = JSON.parse(text("package.json")) as { files: string[] };
    const isPacked = (file: string): boolean =>
      files.some((one) => file === one || file.startsWith(`${one}/`) || (one === "*.md" && /^[^/]+\.md$/.test(file)));
    const outside = links.filter(({ page, target }) => {
      const [path = ""] = target.split("#");
      return path !== "" && isPacked(page) && !isPacked(relative(root, join(root, dirname(page), path)));
    });
    expect(outside).toEqual([]);
  });

  it("has no page that cannot be reached from the README", () => {
    const reached = new Set(["README.md"]);
    for (const page of reached) {
      for (const { target } of links.filter((link) => link.page === page)) {
        const file = relative(root, join(root, dirname(page), target.split("#")[0] ?? ""));
        if (pages.includes(file)) reached.add(file);
      }
    }
    expect(pages.filter((page) => !reached.has(page))).toEqual([]);
  });

  it("contains only existing error codes", () => {
    const codes = new Set(
      [...text("docs/reference/errors.md").matchAll(/^## (E_[A-Z0-9_]+)$/gm)].map(([, code]) => code),
    );
    const named = pages.flatMap((page) =>
      [...text(page).matchAll(/`(E_[A-Z0-9_]+)`/g)].map(([, code]) => ({ page, code })),
    );
    expect(named.length).toBeGreaterThan(5);
    const removed = /^### Removed names$(.*?)^#/ms.exec(text("CHANGELOG.md"))?.[1] ?? "";
    const isHistory = (page: string, code = ""): boolean => page === "CHANGELOG.md" && removed.includes(`\`${code}\``);
    expect(named.filter(({ page, code }) => !codes.has(code) && !isHistory(page, code))).toEqual([]);
  });
});
