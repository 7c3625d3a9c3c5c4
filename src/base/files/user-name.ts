import { userInfo } from "node:os";

/** The name of this process's user, or its number: in a container, a user often has no entry in /etc/passwd. */
export function userName(): string {
  try {
    return userInfo().username;
  } catch {
    return String(process.geteuid?.());
  }
}
