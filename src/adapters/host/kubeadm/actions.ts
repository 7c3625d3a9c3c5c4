/** What is done on a node to save its control plane, and to make a new node from that. Types only. All need root. */

export interface FoundFile {
  readonly path: string;
  /** Octal, such as "600". */
  readonly mode: string;
  /** Bytes. */
  readonly size: number;
}

export interface NodePrograms {
  /** Such as "v1.34.3"; undefined when there is no kubeadm. */
  readonly kubeadm: string | undefined;
  /** Programs that a new node needs and lacks. */
  readonly missing: readonly string[];
}

export type KubeadmAction =
  /** The regular files at or below a path, through links; at most `most` of them. None when it does not exist. */
  | {
      readonly do: "find-files";
      readonly path: string;
      readonly most: number;
      readonly answer: (files: readonly FoundFile[]) => void;
    }
  /** Read a small file, which may be a key; undefined when it is not there. Never logged. */
  | { readonly do: "read-bytes"; readonly path: string; readonly answer: (bytes: Uint8Array | undefined) => void }
  /** Ask this API server (a URL) for one entry of a ConfigMap in kube-system, with the node's kubectl. */
  | {
      readonly do: "read-config-map";
      readonly server: string;
      readonly name: string;
      readonly entry: string;
      readonly answer: (text: string) => void;
    }
  | { readonly do: "find-node-programs"; readonly answer: (programs: NodePrograms) => void }
  /** Create a file of root, with its folders. One that exists stays as it is. */
  | { readonly do: "add-file"; readonly path: string; readonly mode: string; readonly bytes: Uint8Array }
  /** Let kubeadm make a node from the configuration in `folder`. Its manifests stay stopped. */
  | {
      readonly do: "prepare-node";
      readonly folder: string;
      /** That of etcd. */
      readonly manifest: string;
      /** The URL of the node's own API server. */
      readonly server: string;
      /** Empty folders that the pods mount. */
      readonly mounted: readonly string[];
    }
  /** Let kubeadm finish such a node, whose API server is ready, and remove `folder`. */
  | { readonly do: "register-node"; readonly folder: string };
