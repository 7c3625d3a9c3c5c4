/** The keys and requests of `certs csr`, with the answers of a company's CA. */
import { execFileSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { testAuthority } from "../../support/test-certificates.ts";
import type { Writer } from "./writer.ts";

export async function requests(writer: Writer): Promise<void> {
  await writer.init(3, "");
  const lines = await writer.must("certs", "csr", "--out", "requests");
  const stems = readdirSync(writer.at("requests")).flatMap((name) => /^(.*)\.csr$/.exec(name)?.[1] ?? []);
  writer.write("requests/ca.pem", testAuthority(writer.folder, "company", 36_000).ca);
  const signer = ["-CA", "company.crt", "-CAkey", "company.key", "-CAcreateserial", "-copy_extensions", "copy"];
  for (const stem of stems) {
    const files = ["-in", `requests/${stem}.csr`, "-out", `requests/${stem}.crt`];
    const options = { cwd: writer.folder, stdio: "pipe" } as const;
    execFileSync("openssl", ["x509", "-req", "-days", "33000", ...signer, ...files], options);
  }
  writer.keep("signed", { lines, stems });
}
