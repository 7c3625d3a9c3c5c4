/** test/renew-in-place runs the real scripts of these actions. */
function noFiles(): never {
  throw new Error("a fake machine has no certificates of another owner");
}

export const certificateActions = {
  "read-pem-files": noFiles,
  "find-client-files": noFiles,
  "replace-certificate": noFiles,
};
