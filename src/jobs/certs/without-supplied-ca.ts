/** The text of a cluster file whose supplied CA is replaced by one that quorate has created. Pure. */
import { dirname, relative } from "node:path";
import { isMap, isScalar, visit } from "yaml";
import { parseYaml } from "../../base/files/yaml.ts";
import { allowedPeerName } from "../../adapters/pki/names.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import { withLineFeeds } from "../../base/files/user-text.ts";
import type { Spec, SuppliedPair } from "../../cluster-file/spec.ts";

export interface ClusterFileEdit {
  /** The other fields keep their order and their comments. */
  readonly text: string;
  /** What is changed, and why, in sentences. */
  readonly changes: readonly string[];
}

const reasons: Readonly<Record<string, string>> = {
  certificates: "`tls.certificates` is removed: the members get certificates of the new CA.",
  client: "`tls.client` is removed: quorate issues its own certificate, for the user root.",
};

/**
 * @param successor absolute paths
 * @throws QuorateError E_CA_GIVEN where the fields are not written out under `tls`
 */
export function withoutSuppliedCa(text: string, spec: Spec, successor: SuppliedPair): ClusterFileEdit {
  const document = parseYaml(withLineFeeds(text));
  const tls = document.get("tls");
  if (!isMap(tls) || !tls.has("ca")) throw notEditable(spec);
  const changes: string[] = [];
  if (spec.tls?.peerCa === undefined) {
    tls.delete("ca");
    changes.push("`tls.ca` is removed: quorate keeps the new CA in its records.");
  } else {
    // A cluster file that names a CA for peers must name the other one too.
    const near = (path: string): string => relative(dirname(spec.file), path);
    tls.set("ca", document.createNode({ cert: near(successor.cert), key: near(successor.key) }));
    changes.push("`tls.ca` names the new CA in quorate's records. `tls.peer-ca` stays.");
  }
  for (const [field, reason] of Object.entries(reasons)) if (tls.delete(field)) changes.push(reason);
  if (spec.tls?.supplied !== undefined && spec.tls.anyPeer !== true && allowedPeerName(spec) === undefined) {
    // The first member with a new certificate must still accept the others, whose certificates have other names.
    tls.set("peers", "any");
    changes.push("`tls.peers` is set to `any`, as the members run now. Remove it after the change.");
  }
  // Kubernetes may use that copy, and would then accept every client of etcd.
  const copies = new Set(spec.members.flatMap(({ paths }) => paths.caCopy ?? []));
  visit(document, {
    Pair: (_, { key, value }) => (isScalar(key) && key.value === "ca-copy" && isPath(value) ? visit.REMOVE : undefined),
  });
  for (const path of copies)
    changes.push(
      `\`paths.ca-copy\` is removed: ${path} keeps the old CA on the hosts, so it will not do for etcd any more.`,
    );
  try {
    return { text: document.toString({ lineWidth: 0 }), changes };
  } catch {
    // An alias has lost its anchor with one of these fields.
    throw notEditable(spec);
  }
}

const isPath = (value: unknown): boolean => isScalar(value) && String(value.value).startsWith("/");

const notEditable = ({ file }: Spec): QuorateError =>
  new QuorateError("E_CA_GIVEN", `${file}: \`tls\` shares values by YAML anchors, so quorate cannot take the CA out`, {
    where: file,
    remedies: [byHand`write these values out`, again],
  });
