/** Whether a process of this machine has this ID, also one of another user. It needs no /proc. */
export function processRuns(pid: number): boolean {
  // Other numbers stand for groups of processes.
  if (!Number.isInteger(pid) || pid <= 0) return false;
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}
