import { QuorateError } from "../../base/errors/errors.ts";
import { whyUnreadable } from "../../base/files/bounded-file.ts";
import { readSecretLine } from "../../base/files/secret-file.ts";
import type { Password } from "../login.ts";

/**
 * The first line of a file, which is read at each login, so that a changed password takes effect. While the file is
 * being replaced, the last password counts. The first `reveal` throws QuorateError E_SPEC_REFERENCE if there is none.
 */
export function passwordIn(path: string): Password {
  let last = "";
  return {
    reveal() {
      let why = "its first line is empty";
      try {
        last = readSecretLine(path).text || last;
      } catch (error) {
        why = whyUnreadable(error);
      }
      if (last !== "") return last;
      throw new QuorateError("E_SPEC_REFERENCE", `${path} gives no password (${why})`, {
        next: "name a file with the password in its first line as `password-file`",
      });
    },
  };
}
