/** The result of a command that a test has run. */
export interface Ended {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** The exit code and the output, for the message of a failed assertion. */
export const said = ({ code, stdout, stderr }: Ended): string => `exit ${code}\n${stdout}\n${stderr}`;
