/** Objects for the tests of restores. */

export interface Manifest {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string; readonly uid?: string };
}

export const namespace = (name: string): Manifest => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } });

export function manifest(type: string, place: string, content: object = {}, owner?: Manifest): Manifest {
  const [apiVersion = "", kind = ""] = type.split(" ");
  const [name = "", inside] = place.split("/").reverse();
  const { name: ownerName, uid } = owner?.metadata ?? {};
  const ownerReferences = owner && [{ apiVersion: owner.apiVersion, kind: owner.kind, name: ownerName, uid }];
  const metadata = { name, namespace: inside, ownerReferences };
  return { apiVersion, kind, metadata, ...content };
}

export function deployment(place: string, owner?: Manifest): Manifest {
  const labels = { app: place.replace("/", "-") };
  const template = { metadata: { labels }, spec: { containers: [{ name: "a", image: "registry.example/a:1" }] } };
  return manifest("apps/v1 Deployment", place, { spec: { selector: { matchLabels: labels }, template } }, owner);
}

export const service = (place: string, clusterIP: string | undefined, nodePort: number | undefined): Manifest =>
  manifest("v1 Service", place, { spec: { type: "NodePort", clusterIP, ports: [{ port: 80, nodePort }] } });
