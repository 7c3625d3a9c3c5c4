/** What real sudo records of quorate's input, with `log_input`. */
import { appendFile, readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { openssl, opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { createLab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

/** Only the first of the hosts records its input. */
async function withLog() {
  const lab = await createLab();
  onTestFinished(() => lab.destroy());
  const operator = await Operator.of(lab, { user: "ops" });
  const settings = ["Defaults log_input", "Defaults log_input\nDefaults:ops !log_input", "Defaults log_output,use_pty"];
  for (const [index, one] of lab.hosts.entries())
    await one.must(`echo 'Defaults !compress_io\n${settings[index]}' > /etc/sudoers.d/log`);
  const host = lab.hosts[0]!;
  async function ends(code: number, line: string): Promise<string> {
    const ended = await operator.quorate(line.split(" "));
    expect(ended.code, said(ended)).toBe(code);
    return said(ended).replace(/\s+/g, " ");
  }
  const isLogged = async (text: string) => (await host.exec(`grep -rlF -e '${text}' /var/log/sudo-io`)).stdout !== "";
  const lineOf = async (path: string) => (await host.must(`sed -n 3p ${path}`)).trim();
  return { lab, operator, host, ends, isLogged, lineOf, clearLog: () => host.must("rm -rf /var/log/sudo-io/*") };
}

test(
  "no key or data is recorded until that is accepted, and a listed client's renewal sends no key",
  { tags: ["promise/logged-input"], timeout: 600_000 },
  async () => {
    const { operator, host, ends, isLogged, lineOf, clearLog } = await withLog();
    expect(await ends(1, "up --yes")).toMatch(
      /E_SUDO_LOGS_INPUT.*records its input on etcd-host0, so .*tls.keys: host/,
    );
    await appendFile(operator.file, "tls: { keys: host }\n");
    expect(await ends(0, "up --yes")).not.toContain("E_SUDO_LOGS_INPUT");
    expect(await isLogged(await lineOf("/etc/*/*/lab/live/peer.pem"))).toBe(true);
    expect(await isLogged(await lineOf("/etc/*/*/lab/live/peer-key.pem"))).toBe(false);

    const [cert, key] = ["/etc/kubernetes/etcd/kube-apiserver.pem", "/etc/kubernetes/etcd/kube-apiserver-key.pem"];
    await appendFile(operator.file, "clients: { kube-apiserver: { hosts: [etcd-host0, etcd-host1] } }\n");
    expect(await ends(1, "up --yes")).toMatch(/E_SUDO_LOGS_INPUT.*a client's private key.*--accept-logged-input/);
    expect((await host.exec(`test -e ${key}`)).code).toBe(1);
    await ends(0, "up --yes --accept-logged-input");
    const before = { cert: await host.must(`cat ${cert}`), key: await lineOf(key) };
    expect(await isLogged(before.key)).toBe(true);

    await clearLog();
    await ends(0, "certs renew --force --yes");
    expect(await host.must(`cat ${cert}`)).not.toBe(before.cert);
    expect([await lineOf(key), await isLogged(before.key), await isLogged(await lineOf(cert))]).toEqual([
      before.key,
      false,
      true,
    ]);
    expect(await host.must(`openssl x509 -noout -pubkey -in ${cert}`)).toBe(
      await host.must(`openssl pkey -pubout -in ${key}`),
    );
    await host.must(`openssl verify -purpose sslclient -CAfile /etc/*/*/lab/live/ca.pem ${cert}`);
    await ends(0, "plan");

    await ends(0, "backup");
    const pid = await host.must("systemctl show --value --property=MainPID etcd");
    expect(await ends(1, "restore --yes")).toMatch(/E_SUDO_LOGS_INPUT.*--accept-logged-input/);
    expect(await host.must("systemctl show --value --property=MainPID etcd")).toBe(pid);
    await ends(0, "restore --yes --accept-logged-input");
  },
);

test("the shared records reach such a host without the hashes of passwords", async () => {
  const { operator, host, ends, isLogged } = await withLog();
  const auth = "auth: { accept-weak-roles: true, users: { app: { roles: [root], password: generated } } }";
  await appendFile(operator.file, `tls: { keys: host }\n${auth}\n`);
  await ends(0, "up --yes");
  const { changes } = JSON.parse(await readFile(join(operator.folder, ".quorate/lab/users.json"), "utf8"));
  const { hash } = changes.find(({ user }: { user: string }) => user === "app");
  const shared = () => host.must("cat /var/lib/quorate/lab/shared.json");
  expect(await shared()).toContain('"user":"app"');
  expect([(await shared()).includes(hash), await isLogged(hash)]).toEqual([false, false]);
  await ends(0, "up --yes --accept-logged-input");
  expect([(await shared()).includes(hash), await isLogged(hash)]).toEqual([true, true]);
}, 600_000);

test("a supplied key is sent only once that is accepted, and not again with its next certificate", async () => {
  const { lab, operator, ends, isLogged, lineOf, clearLog } = await withLog();
  const { folder, file } = operator;
  const ca = opensslCa(folder, "ca", ["-days", "300"]);
  const names = ["127.0.0.1", ...lab.hosts.map(({ address }) => address)].map((one) => `IP:${one}`).join(",");
  const pair = opensslLeaf(folder, "ca", "member", { names });
  const tls = { ca, certificates: pair };
  await appendFile(file, `auth: { enabled: false }\ntls: ${JSON.stringify(tls)}\n`);
  expect(await ends(1, "up --yes")).toContain("E_SUDO_LOGS_INPUT");
  await ends(0, "up --yes --accept-logged-input");

  await clearLog();
  const signer = ["-CA", "ca.pem", "-CAkey", "ca-key.pem", "-days", "60"];
  openssl(folder, "x509", "-req", ...signer, "-in", "member.csr", "-extfile", "member.ext", "-out", "member.pem");
  await ends(0, "certs renew --yes");
  expect(await isLogged(await lineOf("/etc/*/*/lab/live/server.pem"))).toBe(true);
  expect(await isLogged(await lineOf("/etc/*/*/lab/live/server-key.pem"))).toBe(false);

  opensslLeaf(folder, "ca", "member", { names });
  expect(await ends(1, "certs renew --yes")).toContain("E_SUDO_LOGS_INPUT");
  await appendFile(file, "accept-logged-input: true\n");
  await ends(0, "certs renew --yes");
}, 600_000);
