/** `doctor FILE` and `--bundle`, with good and bad files. */
import { mkdtempSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { bundleText } from "../../src/jobs/doctor/bundle.ts";
import { quorate, type Said } from "../cli/memory-terminal.ts";
import { demandDescribed } from "../cli/output.ts";
import { healthy, withSilent, withVerdict } from "./sample-evidence.ts";

const cwd = mkdtempSync(join(tmpdir(), "quorate-bundle-"));
afterAll(() => rmSync(cwd, { recursive: true }));

function doctorOn(text: string, ...flags: readonly string[]): Promise<Said> {
  writeFileSync(join(cwd, "case"), text);
  return quorate(["doctor", "case", ...flags], { cwd, width: 400 });
}

it.each([
  [0, healthy],
  [3, withSilent(["b"])],
  [1, withVerdict({ state: "unknown" })],
])("ends with %i, and prints JSON of the schema", async (code, evidence) => {
  const said = await doctorOn(bundleText(evidence), "--json", "--since", "1h");
  expect(said.code).toBe(code);
  expect(JSON.parse(said.out)).toHaveProperty("diagnosis");
  demandDescribed(["doctor"], said.out);
});

const good = bundleText(healthy);

it.each([
  ["a log", '{"level":"info","msg":"starting"}\n', "quorate doctor --logs"],
  ["a cut bundle", good.slice(0, 200), "it is cut"],
  ["a wrong type", good.replace('"name":"a"}', '"name":7}'), "evidence.members.0.name"],
  ["a newer format", good.replace('"format":1', '"format":2'), "E_RECORD_FORMAT"],
  ["a command in its flags", good.replace(":2379", ":2379; reboot"), "evidence.access.flags"],
  ["endless nesting", good.replace('"at"', `"x":${"[".repeat(1e5)}${"]".repeat(1e5)},"at"`), "is damaged"],
])("refuses %s", async (_, text, words) => {
  const said = await doctorOn(text);
  expect([said.code, said.out]).toEqual([1, ""]);
  expect(said.err).toContain(words);
});

it("refuses a huge file by its size", async () => {
  writeFileSync(join(cwd, "huge"), "");
  truncateSync(join(cwd, "huge"), 2 ** 33);
  expect((await quorate(["doctor", "huge"], { cwd, width: 400 })).err).toContain("larger than 32 MiB");
});

it("prints control characters of a bundle as text", async () => {
  const { out } = await doctorOn(bundleText({ ...healthy, cluster: "a\u001b]0;b\u0007" }));
  expect(out).toContain("a␛]0;b␇ is healthy");
});

it("writes a bundle for its owner alone, and replaces no other kind of file", async () => {
  writeFileSync(join(cwd, "member.log"), "precious");
  expect((await doctorOn(good, "--bundle", "member.log")).err).toContain("E_BUNDLE");
  expect(readFileSync(join(cwd, "member.log"), "utf8")).toBe("precious");
  for (const _ of ["new", "again"]) expect((await doctorOn(good, "--bundle", "copy")).code).toBe(0);
  expect(statSync(join(cwd, "copy")).mode & 0o777).toBe(0o600);
});

it("asks no cluster for files alone, although a file and a variable name one", async () => {
  writeFileSync(join(cwd, "cluster.yaml"), "not: a cluster file");
  const said = await quorate(["doctor", "--logs", "none.log"], { cwd, env: { ETCDCTL_ENDPOINTS: "not an endpoint" } });
  expect([said.code, said.err]).toEqual([1, ""]);
  expect(said.out.replaceAll(/\s+/g, " ")).toContain("there is no such file");
});
