/** Single lines of a systemd unit, which drop-ins have too. Pure. */
import { QuorateError } from "../../../../base/errors/errors.ts";

/** The rest of a line, such as a description. @throws QuorateError E_HOST_VALUE */
export function unitLine(text: string): string {
  // oxlint-disable-next-line no-control-regex -- control characters are what is refused
  if (/[\u0000-\u001f\u007f]/.test(text) || text.endsWith("\\")) {
    throw new QuorateError(
      "E_HOST_VALUE",
      "a line for a systemd unit holds a control character or ends with a backslash",
      { found: JSON.stringify(text) },
    );
  }
  return text.replaceAll("%", "%%");
}

/** etcd takes a folder without such a file for no data, whatever else is in it. The bar makes it one of several. */
export const logCondition = (logFolder: string): string =>
  `ConditionPathExistsGlob=|${unitLine(`${logFolder.replace(/[*?[\]{}\\]/g, "\\$&")}/*.wal`)}`;
