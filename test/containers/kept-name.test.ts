/** The DNS name of a stopped pod. */
import { expect, test } from "vitest";
import { KeptName } from "../../src/adapters/host/places/container/pod/kept-name.ts";
import { kubectlFailure, type Kubectl } from "../../src/adapters/host/places/container/pod/kubectl.ts";

function memberWith(script: string) {
  const container = { name: "etcd", image: "etcd", command: ["sh", "-c", script] };
  const spec = { hostname: "etcd-0", subdomain: "peers", containers: [container] };
  return { pod: { metadata: { name: "etcd-0", uid: "u" }, spec, status: { podIP: "fd00::5" } }, container };
}

const waiting = memberWith("until ping -c 1 etcd-1; do :; done; etcd");
const plain = memberWith("exec etcd");

test.each([
  [{ clusterIP: "None" }, [{ addressType: "IPv6", endpoints: [{ addresses: ["fd00::5"], hostname: "etcd-0" }] }]],
  [{ clusterIP: "None", publishNotReadyAddresses: true }, []],
  // Its clients would be sent to the stopped pod.
  [{ clusterIP: "10.96.0.9" }, []],
])("with the Service %j, a stop creates %j", async (spec, slices) => {
  const created: object[] = [];
  const kubectl = { create: async (slice: object) => String(created.push(slice)) } as unknown as Kubectl;
  await new KeptName(kubectl, async () => ({ spec })).keep(plain);
  expect(created).toMatchObject(slices);
});

test("a missing permission is an obstacle only where the script looks names up", async () => {
  const denial =
    'Error from server (Forbidden): cannot create resource "endpointslices" in API group "discovery.k8s.io"';
  const deny = () => Promise.reject(kubectlFailure("create", denial));
  const kubectl = { create: deny, run: deny } as unknown as Kubectl;
  const name = new KeptName(kubectl, async () => ({ spec: { clusterIP: "None" } }));
  await expect(name.try(waiting)).rejects.toMatchObject({ code: "E_CONTAINER_DENIED" });
  await expect(Promise.all([name.try(plain), name.keep(plain), name.release(plain)])).resolves.toHaveLength(3);
});
