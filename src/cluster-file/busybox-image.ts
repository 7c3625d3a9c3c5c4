/** The default image of helpers, and of the steps by hand that reach a pod's volume. */
export const usualHelperImage = "busybox:1.37";
/** CRI-O refuses a short name that several registries could have. */
export const qualifiedHelperImage = `docker.io/library/${usualHelperImage}`;
