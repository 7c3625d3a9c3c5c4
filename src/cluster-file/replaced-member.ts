/** A member whose name is in use on another host is called NAME@HOST. Operators type that name, and records have it. */

export const replacedName = (name: string, host: string): string => `${name}@${host}`;

export const hasSuccessor = (name: string): boolean => name.includes("@");

export const isSuccessorOf = (name: string, predecessor: string): boolean => predecessor.startsWith(`${name}@`);
