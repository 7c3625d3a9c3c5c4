/** What a search takes for etcd, with scripts for kubectl and docker. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { demandForwarding } from "../../src/adapters/host/places/container/pod/forward.ts";
import { Kubectl } from "../../src/adapters/host/places/container/pod/kubectl.ts";
import { findWorkload } from "../../src/jobs/connect/workload/find-workload.ts";
import { mockEngine } from "./mock-engine.ts";

const peerVariable = "ETCD_INITIAL_ADVERTISE_PEER_URLS";

function withKubectl(script: string): Record<string, string> {
  const env = mockEngine({ flags: [] });
  writeFileSync(join(env["PATH"]!, "kubectl"), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  return env;
}

function withPods(image: string): Record<string, string> {
  const items = ["kv-0", "kv-1"].map((name) => ({
    metadata: { name, namespace: "shop", ownerReferences: [{ kind: "StatefulSet", name: "kv" }] },
    spec: {
      containers: [
        {
          name: "main",
          image,
          command: ["/tmp/start.sh"],
          env: [{ name: peerVariable, value: `http://${name}:2380` }],
        },
      ],
    },
  }));
  return withKubectl(`case "$*" in *" pods") echo '${JSON.stringify({ items })}' ;; esac`);
}

test.each([
  ["shop", "registry.example/etcd-amd64:3.4.3"],
  ["shop/kv", "corp/store:1"],
  ["shop/kv-1", "corp/store:1"],
])("--kube %s finds the pods of %s", async (kube, image) => {
  const { members, workload } = await findWorkload({ kube }, { env: withPods(image) });
  expect(members.map(({ name }) => name)).toEqual(["kv-0", "kv-1"]);
  expect(workload?.helperImage).toBe("docker.io/library/busybox:1.37");
});

const passedOver = {
  details: { found: "kv was passed over, since neither its image corp/store:1 nor its command is etcd's" },
};

test("a search of pods that finds nothing says what it passed over", async () => {
  await expect(findWorkload({ kube: "shop" }, { env: withPods("corp/store:1") })).rejects.toMatchObject(passedOver);
});

test("a container of an unknown image counts only when it is named", async () => {
  const Config = { Image: "corp/store:1", Env: [`${peerVariable}=http://kv:2380`] };
  const inspected = { Name: "/kv", Path: "/start", Args: [], State: { Status: "exited" }, Config };
  const env = mockEngine({ flags: [], branches: `"inspect "*) echo '${JSON.stringify([inspected])}' ;;` });
  await expect(findWorkload({ container: ["other"] }, { env })).rejects.toMatchObject(passedOver);
  expect((await findWorkload({ container: ["kv"] }, { env })).workload?.title).toBe("container kv");
});

test("only a denial of port-forwards is an obstacle, and no failure to ask", async () => {
  const ask = (script: string) => demandForwarding(new Kubectl({}, "shop", withKubectl(script)), "kv-0");
  await expect(ask("echo no; exit 1")).rejects.toMatchObject({ code: "E_CONTAINER_DENIED" });
  await expect(ask("exit 1")).resolves.toBeUndefined();
});
