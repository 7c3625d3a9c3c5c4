/** The commands for the actions of actions.ts. */
import type { Command } from "../commands/command.ts";
import { quote, quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";
import type { CertificateAction, PemFile } from "./actions.ts";

export function certificateCommand(action: CertificateAction): Command {
  switch (action.do) {
    case "read-pem-files":
      return {
        intent: "read the certificates",
        script: shellScript("host/certificates/read-pem-files.sh", action.paths.map(quotePath)),
        answer: (text) => action.answer(pemFilesIn(text)),
      };
    case "find-client-files":
      return {
        intent: `look for ${action.program}`,
        script: shellScript("host/certificates/find-client-files.sh", [quote(action.program)]),
        answer: (text) => action.answer([...new Set(text.split("\n").filter((line) => line.startsWith("/")))]),
      };
    case "replace-certificate": {
      const { path, kept, sha256, certificate } = action;
      const args = [quotePath(path), quotePath(kept), quote(sha256), quote(certificate.trim())];
      return { intent: `write ${path}`, script: shellScript("host/certificates/replace-certificate.sh", args) };
    }
  }
}

function pemFilesIn(text: string): PemFile[] {
  const records = text.matchAll(/([^\0]*)\0([^\0]*)\0([^\0]*)\0([^\0]*)\0([^\0]*)\0/g);
  const files = new Map<string, PemFile>();
  for (const [, path = "", real = "", sha256 = "", keys, certificates = ""] of records)
    files.set(path, { path, real, sha256, hasKey: keys !== "0", certificates });
  return [...files.values()];
}
