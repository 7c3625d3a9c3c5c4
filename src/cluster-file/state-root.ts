/** The directory on a host below which quorate keeps its own records, unless the cluster file names another. */
export const stateRoot = "/var/lib/quorate";
