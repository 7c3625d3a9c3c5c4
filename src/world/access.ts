/** Commands, library calls and runs of `serve` each reach their hosts through one access. */
export { Access, withAccess, withCallersAccess, withoutAccess } from "../adapters/host/access.js";
