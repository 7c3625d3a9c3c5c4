/** A machine that has kubectl and a kubeconfig, and an etcd that has nothing to do with them. */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { LocalOperator } from "../cli/quorate.ts";
import { said } from "../support/ended.ts";
import { realEtcd } from "../support/real-etcd.ts";

test("kubectl runs only when a flag names Kubernetes", { tags: ["promise/kubectl-on-request"] }, async () => {
  const etcd = await realEtcd({ version: "3.5.30", tls: false });
  onTestFinished(() => etcd.remove());
  const operator = new LocalOperator();
  onTestFinished(() => operator.leave());
  const at = (name: string): string => join(operator.folder, name);
  mkdirSync(at("bin"));
  writeFileSync(at("bin/kubectl"), `#!/bin/sh\necho "$@" >>'${at("calls")}'\nexit 1\n`, { mode: 0o755 });
  writeFileSync(at("kubeconfig"), "apiVersion: v1\nkind: Config\n");
  const path = `${at("bin")}:${process.env["PATH"]}`;
  Object.assign(operator.env, { PATH: path, HOME: operator.folder, KUBECONFIG: at("kubeconfig") });
  await etcd.etcdctl("put", "/registry/namespaces/kube-system", "k8s");

  for (const words of ["status", "doctor --sample 0.5", "backup --vault vault --no-verify", "keys ls"]) {
    const ended = await operator.quorate(...words.split(" "), "--endpoints", etcd.members[0]!.clientUrl);
    expect(ended.code, said(ended)).toBe(0);
  }
  expect(existsSync(at("calls"))).toBe(false);
  await operator.quorate("status", "--kube", "shop");
  expect(existsSync(at("calls"))).toBe(true);
});
