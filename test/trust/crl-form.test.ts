import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { unreadCrlForm } from "../../src/base/tls/crl-form.js";
import { certificateFaults } from "../../src/data/upgrade/certificate-rules.js";
import { openssl, opensslCa } from "../pki/openssl.js";

/** openssl writes version 2 only where the CRL has an extension, such as its number. */
function crlOf(isNumbered: boolean, form: string): string {
  const folder = mkdtempSync(join(tmpdir(), "quorate-crl-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const { cert, key } = opensslCa(folder, "ca");
  writeFileSync(join(folder, "index"), "");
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
