/** quorate's copy of kubeadm's login. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { kubeadmAuthority } from "../../src/adapters/pki/kubeadm-authority.ts";
import { refreshNodeLogin, type NodeLogin } from "../../src/adapters/pki/node-login.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { kubeadmFile } from "../causes/nodes.ts";
import { testAuthority } from "../support/test-certificates.ts";
import { testFolder } from "./test-folder.ts";

function site() {
  const folder = testFolder();
  const authority = testAuthority(folder);
  const spec = parseSpec(kubeadmFile, { file: join(folder, "cluster.yaml"), cwd: folder });
  return {
    spec,
    login: (days: number): NodeLogin => ({ ca: authority.ca, ...authority.issue(`for-${days}`, [], days) }),
    copy: () => readFileSync(spec.tls?.suppliedClient?.cert ?? "", "utf8"),
  };
}

test("a valid copy is replaced only on request, by the login that lasts longest", async () => {
  const { spec, login, copy } = site();
  const [short, long] = [login(1), login(9)];
  await refreshNodeLogin(spec, async () => [short], Date.now());
  await refreshNodeLogin(spec, async () => [short, long], Date.now());
  expect(copy()).toBe(short.cert);
  await refreshNodeLogin(spec, async () => [short, long], Date.now(), true);
  expect(copy()).toBe(long.cert);
});

test("an expired login still serves for looking, and a run is refused with kubeadm's command", async () => {
  const { spec, login } = site();
  const expired = login(-1);
  const authority = kubeadmAuthority(spec, async () => [expired], Date.now);
  expect((await authority.storedClient())?.cert).toBe(expired.cert);
  await expect(authority.client()).rejects.toMatchObject({
    code: "E_CERT_EXPIRED",
    next: expect.stringContaining("`kubeadm certs renew all`"),
  });
});
