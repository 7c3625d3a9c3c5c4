import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { misfit, wholeSchema } from "./json-schema.ts";

const example = readFileSync(new URL("../../examples/cluster.yaml", import.meta.url), "utf8");

test.each([
  ["the example", example],
  ["the example with every field", example.replace(/^( *)#(?=[A-Za-z])/gm, "$1")],
  ["tls: on", "name: a\nmembers: {a: 10.0.0.1}\ntls: on\n"],
  ["tls: true", "name: a\nmembers: {a: 10.0.0.1}\ntls: true\n"],
  [
    "numbers and booleans",
    "name: 5\nmembers: {a: 10.0.0.1}\ntls: off\nallow-even: true\netcd: {version: 3.10, settings: {pre-vote: true, max-wals: 5, cipher-suites: [a, b]}}\n",
  ],
])("the schema for editors accepts %s", (_, text) => {
  expect(misfit(wholeSchema(), parse(text))).toBeUndefined();
});

test.each([
  ["an unknown field", "name: a\nmembers: {a: 10.0.0.1}\nnmae: b\n", "file.nmae"],
  ["a missing field", "members: {a: 10.0.0.1}\n", "file"],
  ["a port that is not a number", "name: a\nmembers: {a: 10.0.0.1}\nssh: {port: x}\n", "file.ssh.port"],
  ["a choice that does not exist", "name: a\nmembers: {a: 10.0.0.1}\nhosts: shh\n", "file.hosts"],
])("the schema for editors refuses %s", (_, text, place) => {
  expect(misfit(wholeSchema(), parse(text))).toBe(place);
});
