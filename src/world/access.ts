/** Commands, library calls and runs of `serve` each reach their hosts through one access. */
export {
  Access,
  boundToAccess,
  withAccess,
  withBoundCallbacks,
  withCallersAccess,
  withoutAccess,
} from "../adapters/host/access.ts";
