/** What etcd logs about its clients' tokens. */
import type { LineFacts, LogLine, LogPattern } from "../pattern.ts";
import { fieldOf } from "./reading.ts";
import { unless } from "./reading.ts";

/** A simple token ends with the Raft index of its login. The part before that is secret, and is not kept. */
function readToken(line: LogLine): LineFacts {
  const [, index] = /(?:^|token: )[A-Za-z]{16}\.(\d{1,15})$/.exec(fieldOf(line, "token") || line.message) ?? [];
  return index === undefined ? {} : { subject: index, fields: { index } };
}

export const loginPatterns: readonly LogPattern[] = [
  { kind: "token-refused", texts: ["invalid auth token"], isGeneral: true, read: readToken },
  {
    kind: "token-of-other-key",
    texts: ["verification error", "signature is invalid"],
    isGeneral: true,
    // Go says the same of a certificate whose CA has the name of a trusted one.
    read: unless(/\b(?:x509|tls): /),
  },
];
