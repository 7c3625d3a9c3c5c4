import { QuorateError } from "../base/errors/errors.ts";

/** For work that needs hosts, on a connection. @param file the connection file, if there is one */
export const needsHosts = (file?: string): QuorateError =>
  new QuorateError("E_NEEDS_HOSTS", "this needs the members' hosts, not only endpoints", { where: file });
