/** Most tests run a version of etcd that is quick to get, and whose roles do not hold. */

/** @returns the text of a cluster file, or of a part of it, in which `auth` accepts such a version, if it is there */
export const acceptingWeakRoles = (text: string): string =>
  text.includes("accept-weak-roles")
    ? text
    : text
        .replace(/^auth: \{ ?(\}?)/m, (_, end: string) => `auth: { accept-weak-roles: true${end ? " }" : ", "}`)
        .replace(/^auth:\n(?: {2}enabled: .*\n)?/m, (start) => `${start}  accept-weak-roles: true\n`);
