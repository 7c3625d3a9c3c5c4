/** What other people put around a StatefulSet of etcd: quotas, admission, and a chart's stop hook. */
import { busyboxImage, etcdImage, type Image } from "./images.ts";

/** As the images of most charts, it has a shell. */
export const etcdWithShell = (version: string): Image => ({
  name: `shell-etcd:${version}`,
  command: ["/usr/local/bin/etcd"],
  async fill(root, scratch) {
    await busyboxImage.fill(root, scratch);
    await etcdImage(version).fill(root, scratch);
  },
});

export const quotaOf = (hard: Readonly<Record<string, string>>): object => ({
  apiVersion: "v1",
  kind: "ResourceQuota",
  metadata: { name: "small" },
  spec: { hard },
});

/** The API server refuses a pod of this namespace unless each image satisfies the expression about `image`. */
export function imagePolicy(namespace: string, expression: string): object[] {
  const apiVersion = "admissionregistration.k8s.io/v1";
  const metadata = { name: `images-${namespace}` };
  const rule = { apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE", "UPDATE"], resources: ["pods"] };
  const validation = {
    expression: `object.spec.containers.map(one, one.image).all(image, ${expression})`,
    message: "this image is not allowed here",
  };
  const namespaceSelector = { matchLabels: { "kubernetes.io/metadata.name": namespace } };
  return [
    {
      apiVersion,
      kind: "ValidatingAdmissionPolicy",
      metadata,
      spec: { matchConstraints: { resourceRules: [rule] }, validations: [validation] },
    },
    {
      apiVersion,
      kind: "ValidatingAdmissionPolicyBinding",
      metadata,
      spec: { policyName: metadata.name, validationActions: ["Deny"], matchResources: { namespaceSelector } },
    },
  ];
}

export const hookDirectory = "/opt/bitnami/scripts/etcd";

/**
 * Scripts that behave as those of Bitnami's chart 8: a stop removes the member and notes that beside the data, and a
 * start that finds the note deletes the data.
 */
export const chartScripts: Readonly<Record<string, string>> = {
  "prestop.sh": `#!/bin/sh
id=$(etcdctl member list | grep "$ETCD_INITIAL_ADVERTISE_PEER_URLS" | cut -d , -f 1)
etcdctl member remove "$id" >"$ETCD_DATA_DIR/../member_removal.log"
`,
  "start.sh": `#!/bin/sh
note=$ETCD_DATA_DIR/../member_removal.log
if grep -qs removed "$note"; then rm -rf "$ETCD_DATA_DIR"/* "$note"; fi
exec etcd
`,
};

export const waitingScript = (names: readonly string[]): string => `for name in ${names.join(" ")}; do
  until nslookup -type=a "$name." >/dev/null; do sleep 1; done
done
exec etcd
`;
