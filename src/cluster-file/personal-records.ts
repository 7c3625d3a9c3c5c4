/**
 * Below the records, where `state export --for` has made them: a file with the person's name. The cluster file is read
 * before any certificate, and may then name a key of a CA that this machine does not have.
 */
export const personFile = "pki/person";
