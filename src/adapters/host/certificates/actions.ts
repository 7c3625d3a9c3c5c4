/** What is done with certificate files that somebody else has installed. Types only. */

export interface PemFile {
  readonly path: string;
  /** With all links resolved. */
  readonly real: string;
  /** Of the whole file. */
  readonly sha256: string;
  /** It has a private key, which stays on the host. */
  readonly hasKey: boolean;
  /** PEM; empty when it has none. */
  readonly certificates: string;
}

export type CertificateAction =
  /** Those of these files, and of the files beside them, that have a certificate or a key. */
  | {
      readonly do: "read-pem-files";
      readonly paths: readonly string[];
      readonly answer: (files: readonly PemFile[]) => void;
    }
  /** The paths of the units and the manifests of static pods that name a program. */
  | { readonly do: "find-client-files"; readonly program: string; readonly answer: (paths: readonly string[]) => void }
  /** Replace the first certificate of a file that has the digest `sha256`. Its other content, owner and mode stay. */
  | {
      readonly do: "replace-certificate";
      /** Without links. */
      readonly path: string;
      readonly sha256: string;
      /** The old file is copied to this path beside it, unless that exists. */
      readonly kept: string;
      readonly certificate: string;
    };
