/** Certificates, keys, identities and passwords in files of another form than quorate reads. */
import { execFileSync } from "node:child_process";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { afterAll, expect, it } from "vitest";
import { readKeyFile, readTlsFile } from "../../src/adapters/pki/key-file.ts";
import { readCertificateFile } from "../../src/adapters/pki/supplied-pem.ts";
import { seal, unseal } from "../../src/adapters/records/seal.ts";
import { readIdentityFile, readStateFile } from "../../src/adapters/records/state-file.ts";
import type { QuorateError } from "../../src/base/errors/errors.ts";
import { readSecretLine } from "../../src/base/files/secret-file.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-forms-"));
afterAll(() => rmSync(folder, { recursive: true }));

const run = (command: string): Buffer => execFileSync("sh", ["-c", command], { cwd: folder, stdio: "pipe" });
run("openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout key.pem -out cert.pem");
const cert = readFileSync(join(folder, "cert.pem"), "utf8");

function saved(content: string | Buffer): string {
  writeFileSync(join(folder, "supplied"), content);
  return join(folder, "supplied");
}

/** Runs the command that the refusal advises, and returns what it wrote. */
async function converted(make: string, form: string): Promise<Buffer> {
  const error = (await readKeyFile(saved(run(make))).catch((cause: unknown) => cause)) as QuorateError;
  expect(error).toMatchObject({ code: "E_PEM", message: expect.stringContaining(form) });
  // A bundle's password would be asked for at the terminal.
  run(error.next.slice(error.next.indexOf("(")).replace("pkcs12", "pkcs12 -passin pass:"));
  return readFileSync(join(folder, "NEW.pem"));
}

it.each([
  ["a certificate in DER", "openssl x509 -in cert.pem -outform DER"],
  ["a PKCS#12 bundle", "openssl pkcs12 -export -in cert.pem -inkey key.pem -passout pass:"],
  ["a PKCS#7 bundle", "openssl crl2pkcs7 -nocrl -certfile cert.pem -outform DER"],
  ["base64 of PEM", "base64 -w0 cert.pem"],
  ["base64 of a certificate in DER", "grep -v -- ----- cert.pem"],
])("%s is named, and the advised command converts it", async (form, make) => {
  expect(new X509Certificate(await converted(make, form)).toString()).toBe(cert);
});

it("a private key in DER is named, and the advised command converts it", async () => {
  const key = createPrivateKey(await converted("openssl pkey -in key.pem -outform DER", "a private key in DER"));
  expect(new X509Certificate(cert).checkPrivateKey(key)).toBe(true);
});

it("a certificate is read in big-endian UTF-16", () => {
  expect(readCertificateFile(saved(Buffer.from(`\uFEFF${cert}`, "utf16le").swap16()))).toBe(cert);
});

it("each reader refuses a file of 700 MB with its limit", async () => {
  const huge = saved("");
  truncateSync(huge, 700e6);
  await expect(readTlsFile(huge)).rejects.toThrow("larger than 16 MiB");
  expect(() => readCertificateFile(huge)).toThrow("larger than 16 MiB");
  expect(() => readStateFile(huge, "huge")).toThrow("larger than 512 MiB");
  expect(() => readIdentityFile(huge, "huge")).toThrow("larger than 1 MiB");
  expect(() => readSecretLine(huge)).toThrow("longer than 1 MiB");
});

it.each([
  [Buffer.from("wörd\r\nmore"), "wörd", undefined],
  [Buffer.from("\uFEFFword\n"), "\uFEFFword", "begins with a byte order mark"],
  [Buffer.from("wörd", "latin1"), "w\uFFFDrd", "has bytes that are not UTF-8"],
])("a passphrase stays the one that earlier backups were encrypted with: %#", (bytes, text, flaw) => {
  expect(readSecretLine(saved(bytes))).toMatchObject({ text, flaw });
});

it("a state file and an identity open as PowerShell saves them, and a recipient is no identity", async () => {
  const identity = await generateX25519Identity();
  const recipient = await identityToRecipient(identity);
  const windows = (text: string): Buffer => Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le");
  const sealed = windows(await seal("records", { recipients: [recipient] }));
  const identities = [readIdentityFile(saved(windows(`# made today\n${identity}\n`)), "key")];
  expect(await unseal(sealed, "state", { identities })).toBe("records");
  await expect(unseal(sealed, "state", { identities: [recipient] })).rejects.toThrow("has a recipient");
});
