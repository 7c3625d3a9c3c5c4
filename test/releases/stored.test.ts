/**
 * What is checked in under `stored` is complete, names no machine, and lasts.
 * @module-tag slow
 */
import { X509Certificate } from "node:crypto";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { archiveOf, partsOf, stagesOf } from "./archive.ts";
import { releases } from "./releases.ts";

it("every release has each of its parts, and nothing else is stored", () => {
  const expected = releases.flatMap((release) => [
    release.name,
    ...partsOf(release).flatMap((part) => [".json", ".tar.zst"].map((end) => `${release.name}/${part}${end}`)),
  ]);
  const found = readdirSync(join(import.meta.dirname, "stored"), { recursive: true, encoding: "utf8" });
  expect(found.sort(), "run `npm run store-release -- COMMIT`").toEqual(expected.sort());
});

it.each(releases)("$name has stored no path of a real machine, and no certificate that ends before 2100", (release) => {
  const certificates = new Set<string>();
  for (const part of partsOf(release)) {
    const text = archiveOf(release, part).toString("latin1") + JSON.stringify(stagesOf(release, part));
    expect(/quorate-tests|\/node_modules\/|\/test\/releases\//.exec(text)?.[0], part).toBeUndefined();
    for (const [pem] of text.matchAll(/-----BEGIN CERTIFICATE-----\n[\w+/=\n]+-----END CERTIFICATE-----/g))
      certificates.add(pem);
  }
  const ends = [...certificates].map((pem) => new X509Certificate(pem).validToDate.getUTCFullYear());
  expect(ends.length).toBeGreaterThan(3);
  expect(Math.min(...ends)).toBeGreaterThanOrEqual(2100);
});
