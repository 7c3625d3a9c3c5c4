import type { QuorateError } from "../../../base/errors/errors.js";

/** The error's message as a clause about a host whose name stands before it already. */
export const whyOf = ({ message }: QuorateError, name: string): string =>
  message.startsWith(`${name}: `) ? message.slice(name.length + 2) : message;
