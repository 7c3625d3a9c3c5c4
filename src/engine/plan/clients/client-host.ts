/** The line of a listed client. It imports nothing, so that browser code can use it. */
export interface ClientHost {
  /** Such as "kubeadm on cp1". */
  readonly name: string;
  /** running: it does not say whether it is ready. unknown: its host does not answer. */
  readonly state: "ready" | "running" | "not-ready" | "stopped" | "not-installed" | "unknown";
  /** Why it is not known to be ready. */
  readonly why?: string | undefined;
  /** Those of its process, or else of its next start; undefined when they are unknown. */
  readonly endpoints?: readonly string[] | undefined;
  /** When the certificate that it uses expires, ISO 8601. */
  readonly notAfter?: string | undefined;
}
