import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { crlIn } from "../../src/adapters/pki/read-crl.ts";
import { unreadCrlForm } from "../../src/base/tls/crl-form.ts";
import { certificateFaults } from "../../src/data/upgrade/certificate-rules.ts";
import { openssl, opensslCa } from "../pki/openssl.ts";

/** openssl writes version 2 only where the CRL has an extension, such as its number. */
function crlOf(isNumbered: boolean, form: string, serials: readonly string[] = []): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-crl-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { cert, key } = opensslCa(folder, "ca");
  writeFileSync(
    join(folder, "index"),
    serials.map((serial) => `R\t400101000000Z\t200101000000Z\t${serial}\tunknown\t/CN=c\n`).join(""),
  );
  writeFileSync(join(folder, "number"), "01\n");
  const own = ["database=index", "default_md=sha256", ...(isNumbered ? ["crlnumber=number"] : [])];
  writeFileSync(join(folder, "ca.cnf"), ["[ca]", "default_ca=own", "[own]", ...own, ""].join("\n"));
  openssl(
    folder,
    "ca",
    "-config",
    "ca.cnf",
    "-cert",
    cert,
    "-keyfile",
    key,
    "-gencrl",
    "-crldays",
    "1",
    "-out",
    "made",
  );
  openssl(folder, "crl", "-in", "made", "-outform", form, "-out", "crl");
  return readFileSync(join(folder, "crl"), "utf8");
}

test.each([
  [true, "DER", undefined, []],
  [true, "PEM", "PEM", ["convert"]],
  [false, "DER", "version 1", ["replace"]],
  [false, "PEM", "version 1", ["replace"]],
])("a CRL (numbered: %s) in %s is read by 3.5, and 3.6 objects to: %s", (isNumbered, form, objection, mends) => {
  const text = crlOf(isNumbered, form);
  expect([unreadCrlForm(text, "3.5.30"), unreadCrlForm(text, "3.6.16")]).toEqual([undefined, objection]);
  const member = {
    name: "a",
    peerUrl: undefined,
    settings: {},
    files: { "peer-crl-file": text },
    keys: {},
    unread: [],
  };
  expect(certificateFaults([member], "3.6.16", 0).map(({ mend }) => mend)).toEqual(mends);
});

const read = (text: string) => crlIn(Buffer.from(text), "/crl", "3.5.30");

test.each(["\n", "\r\n", " \n"])("the serials of a CRL are read with lines that end in %j", async (end) => {
  expect(await read(crlOf(true, "PEM", ["1234"]).replaceAll("\n", end))).toEqual({ serials: ["1234"] });
});

test("a company's long CRL is not taken for an unusable one, and an empty file is", async () => {
  const serials = Array.from({ length: 9000 }, (_, index) => String(100_000 + index));
  expect([undefined, { serials }]).toContainEqual(await read(crlOf(true, "PEM", serials)));
  expect(await read("")).toHaveProperty("unusable");
});
