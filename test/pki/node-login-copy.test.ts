/** When the copy of kubeadm's client certificate is read from the nodes, and what is read there. */
import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { Host, HostAction } from "../../src/adapters/host/host.ts";
import { refreshNodeLogin, type NodeLogin } from "../../src/adapters/pki/node-login.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { MemberSpec, Spec } from "../../src/cluster-file/spec.ts";
import { readNodeLogins } from "../../src/world/node-logins.ts";
import { kubeadmSpec } from "../fake/kubeadm/kubeadm-world.ts";
import { pkiFolder } from "../fake/kubeadm/manifests.ts";
import { testAuthority } from "../support/test-certificates.ts";

const dayMs = 86_400_000;

let folder: string;
let spec: Spec;
/** Valid for 30 days, and for 365. */
let first: NodeLogin;
let renewed: NodeLogin;
/** By member: the login on its node, if that has one. A node without an entry cannot be reached. */
let nodes: Record<string, NodeLogin | undefined>;
let readPaths: string[];
let openHosts: number;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-node-login-"));
  const authority = testAuthority(folder);
  const issue = (days: number): NodeLogin => ({ ...authority.issue(`for-${days}`, [], days), ca: authority.ca });
  [first, renewed] = [issue(30), issue(365)];
});
beforeEach(() => {
  spec = { ...kubeadmSpec(), stateDir: mkdtempSync(join(folder, "state-")) };
  nodes = { a: first, b: first, c: first };
  readPaths = [];
  openHosts = 0;
});
afterAll(() => rmSync(folder, { recursive: true }));

async function openNode({ name }: MemberSpec): Promise<Host> {
  const { ca, cert, key } = nodes[name] ?? {};
  const files = {
    "ca.crt": ca,
    "ca.key": "the CA's key",
    "healthcheck-client.crt": cert,
    "healthcheck-client.key": key,
  };
  async function act(actions: readonly HostAction[]): Promise<void> {
    if (!(name in nodes)) throw new QuorateError("E_SSH_TIMEOUT", `${name} does not answer`);
    for (const action of actions) {
      if (action.do !== "read-file") throw new Error(`${action.do} is no reading`);
      readPaths.push(action.path);
      action.answer(Object.entries(files).find(([file]) => action.path === `${pkiFolder}/${file}`)?.[1] ?? "");
    }
  }
  openHosts += 1;
  return { act, close: async () => void (openHosts -= 1) } as Host;
}

const refreshOn = (day: number, isForced = false): Promise<void> =>
  refreshNodeLogin(spec, () => readNodeLogins(spec, openNode), Date.now() + day * dayMs, isForced);

const copyOf = (name: string): string => join(spec.stateDir, "pki/node-login/live", name);
const keptCertificate = (): string => readFileSync(copyOf("client.pem"), "utf8");

describe("without a copy", () => {
  it("the certificate, its key and the CA's certificate are read, and never the CA's key", async () => {
    await refreshOn(0);
    expect([...new Set(readPaths)].toSorted()).toEqual(
      ["ca.crt", "healthcheck-client.crt", "healthcheck-client.key"].map((name) => `${pkiFolder}/${name}`),
    );
    const kept = ["ca.pem", "client.pem", "client-key.pem"].map((name) => readFileSync(copyOf(name), "utf8"));
    expect(kept).toEqual([first.ca, first.cert, first.key]);
    expect(statSync(copyOf("client-key.pem")).mode & 0o077).toBe(0);
  });

  it("the certificate that ends last is taken", async () => {
    nodes["b"] = renewed;
    await refreshOn(0);
    expect(keptCertificate()).toBe(renewed.cert);
  });

  it("one node is enough, and every connection is closed", async () => {
    nodes = { b: undefined, c: first };
    await refreshOn(0);
    expect([keptCertificate(), openHosts]).toEqual([first.cert, 0]);
  });

  it("nodes that cannot be reached give their own error", async () => {
    nodes = { b: undefined };
    await expect(refreshOn(0)).rejects.toMatchObject({ code: "E_SSH_TIMEOUT" });
    expect(existsSync(copyOf("client.pem"))).toBe(false);
  });

  it("nodes without the certificate give kubeadm's command", async () => {
    nodes = { a: undefined, b: undefined, c: undefined };
    const next = expect.stringContaining("kubeadm init phase certs etcd-healthcheck-client");
    await expect(refreshOn(0)).rejects.toMatchObject({ code: "E_TLS_FILE", next });
  });
});

describe("a copy", () => {
  beforeEach(async () => {
    await refreshOn(0);
    nodes["c"] = renewed;
    readPaths = [];
  });

  it("with more than a third of its time left is used without asking a node", async () => {
    await refreshOn(19);
    expect([keptCertificate(), readPaths]).toEqual([first.cert, []]);
  });

  it.each([
    ["is due", 21, false],
    ["has expired", 31, false],
    ["is to be read again", 0, true],
  ])("that %s is replaced", async (_, day, isForced) => {
    await refreshOn(day, isForced);
    expect(keptCertificate()).toBe(renewed.cert);
  });

  it("that is due stays while no node can be reached, which is tried once a day", async () => {
    nodes = {};
    await refreshOn(21);
    nodes = { c: renewed };
    await refreshOn(21.9);
    expect(keptCertificate()).toBe(first.cert);
    await refreshOn(22.1);
    expect(keptCertificate()).toBe(renewed.cert);
  });

  it("that has expired does not hide that no node can be reached", async () => {
    nodes = {};
    await expect(refreshOn(31)).rejects.toMatchObject({ code: "E_SSH_TIMEOUT" });
  });

  it("that has expired on the nodes too gives kubeadm's command", async () => {
    nodes["c"] = first;
    const next = expect.stringContaining("kubeadm certs renew");
    await expect(refreshOn(31)).rejects.toMatchObject({ code: "E_CERT_EXPIRED", next });
  });
});
