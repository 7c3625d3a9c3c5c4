/** A member whose name is in use on another host is called NAME@HOST. Operators type that name, and records have it. */

export const replacedName = (name: string, host: string): string => `${name}@${host}`;

export const hasSuccessor = (name: string): boolean => name.includes("@");

export const isSuccessorOf = (name: string, predecessor: string): boolean => predecessor.startsWith(`${name}@`);

/** doctor calls a member by its HOST:PORT where no source has its name. */
export const peerAddressesOf = (peerUrls: readonly string[]): string[] =>
  peerUrls.map((url) => url.replace(/^\w+:\/\//, ""));
