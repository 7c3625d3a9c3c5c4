/** The commands below a cluster's first start begin as the operator's own command did. */
import { expect, test } from "vitest";
import { howToGoOn } from "../../src/cli/prove.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { fakeTerminal } from "./fake-terminal.ts";

const underNpm = { npm_execpath: "/usr/lib/node_modules/npm/bin/npm-cli.js" };

test.each([
  ["quorate", {}],
  ["npx quorate", underNpm],
  ["sudo quorate", { USER: "root", SUDO_COMMAND: "/usr/local/bin/quorate up" }],
  ["sudo npx quorate", { ...underNpm, USER: "root", SUDO_COMMAND: "/usr/bin/npx quorate up" }],
])("after `%s up`, status is advised in the same way", (program, env) => {
  expect(howToGoOn(fakeTerminal({ env }).session, sampleSpec())).toContain(`  check it   ${program} status`);
});
