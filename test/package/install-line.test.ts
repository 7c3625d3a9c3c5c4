import { expect, test } from "vitest";
import { installLineOf } from "./install-line.ts";

test("the guide installs with the README's line, which is tested", () => {
  expect(installLineOf("docs/install.md")).toBe(installLineOf("README.md"));
});
