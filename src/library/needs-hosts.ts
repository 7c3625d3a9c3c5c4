import { QuorateError } from "../base/errors/errors.js";

/** For work that needs hosts, on a connection. @param file the connection file, if there is one */
export const needsHosts = (file?: string): QuorateError =>
  new QuorateError("E_USAGE", "this needs the members' hosts, and only endpoints are known", {
    where: file,
    next: "name a cluster file with --file; `quorate adopt` writes one for members that systemd runs",
  });
