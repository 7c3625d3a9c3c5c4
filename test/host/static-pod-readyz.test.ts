/**
 * The question to an API server, by each of the two programs, against a server of the test.
 * @module-tag slow
 */
import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import type { RequestListener } from "node:http";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { scriptText } from "../../src/adapters/host/shell-script.ts";
import { needProgram } from "../support/programs.ts";
import { testAuthority, type PemPair } from "../support/test-certificates.ts";

const run = promisify(execFile);
const script = `${scriptText("host/places/static-pod/readyz.sh")}\nprint_readyz "$1" 2>/dev/null`;

needProgram("curl");

let folder: string;
let pair: PemPair;

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-readyz-"));
  pair = testAuthority(folder).issue("kube-apiserver", ["DNS:kubernetes"]);
});
afterAll(() => rmSync(folder, { recursive: true }));

describe.each(["curl", "openssl"])("on a node with only %s", (prober) => {
  beforeAll(async () => {
    mkdirSync(join(folder, prober));
    for (const program of ["sed", "head", "timeout", prober]) {
      const { stdout } = await run("sh", ["-c", 'command -v "$1"', "sh", program]);
      symlinkSync(stdout.trim(), join(folder, prober, program));
    }
  });

  async function ask(listener: RequestListener, quote = ""): Promise<string> {
    const server = createServer(pair, listener);
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => server.close().closeAllConnections());
    const endpoint = `127.0.0.1:${(server.address() as AddressInfo).port}`;
    const manifest = join(folder, "kube-apiserver.yaml");
    const annotation = "kubeadm.kubernetes.io/kube-apiserver.advertise-address.endpoint";
    writeFileSync(manifest, `metadata:\n  annotations:\n    ${annotation}: ${quote}${endpoint}${quote}\n`);
    // A proxy of the node must not get the question. This one could not pass it on.
    const env = { PATH: join(folder, prober), https_proxy: `http://${endpoint}` };
    return (await run("/bin/sh", ["-c", script, "sh", manifest], { env })).stdout;
  }

  it.each(["", '"', "'"])("the address in the manifest is asked, whatever certificate it has: %s", async (quote) => {
    const answer = await ask((request, response) => response.end(`asked for ${request.url}`), quote);
    expect(answer).toMatch(/^HTTP\/1\.\d 200 [^]*asked for \/readyz$/);
  });

  it("a failure is printed with its checks", async () => {
    const answer = await ask((_request, response) => response.writeHead(500).end("[+]ping ok\n[-]etcd failed\n"));
    expect(answer).toMatch(/^HTTP\/1\.\d 500 [^]*\n\[-\]etcd failed\n/);
  });

  it("a long answer is cut", async () => {
    expect(await ask((_request, response) => response.end("x".repeat(1_000_000)))).toHaveLength(16_384);
  });

  it("a server that hangs is given up", async () => {
    expect(await ask(() => undefined)).toBe("");
  });
});
