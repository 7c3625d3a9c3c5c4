/** The keys and requests of `certs csr`: each release from f9c5b45 on writes them, and a CA may answer weeks later. */
import { execFileSync } from "node:child_process";
import { appendFileSync, copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, it, onTestFinished } from "vitest";
import { healthLines } from "../../cli/quorate.ts";
import { testAuthority } from "../../support/test-certificates.ts";
import { ReleasedCluster } from "../released-cluster.ts";
import type { Release } from "../releases.ts";

export function requestsOf(release: Release): void {
  it("its signed requests start a cluster, and writing them again keeps their keys", async () => {
    const cluster = new ReleasedCluster(release);
    onTestFinished(() => cluster.leave());
    const read = (path: string): string => readFileSync(cluster.at(path), "utf8");
    await cluster.initByRelease();
    const { stdout: lines } = await cluster.releasedMust("certs", "csr", "--out", "requests");
    const stems = readdirSync(cluster.at("requests")).flatMap((name) => /^(.*)\.csr$/.exec(name)?.[1] ?? []);
    expect(stems).toHaveLength(4);
    const keys = (): string[] => stems.map((stem) => read(`requests/${stem}.key`));
    const made = keys();

    copyFileSync(testAuthority(cluster.folder, "company", 60).caFile, cluster.at("requests/ca.pem"));
    const signer = ["-CA", "company.crt", "-CAkey", "company.key", "-CAcreateserial", "-copy_extensions", "copy"];
    for (const stem of stems) {
      const files = ["-in", `requests/${stem}.csr`, "-out", `requests/${stem}.crt`];
      execFileSync("openssl", ["x509", "-req", "-days", "30", ...signer, ...files], {
        cwd: cluster.folder,
        stdio: "pipe",
      });
    }
    const rest = read("cluster.yaml").replace(/^(?:tls|auth):.*\n(?: .*\n)*/gm, "");
    writeFileSync(cluster.at("cluster.yaml"), `${rest}${lines}`);
    // The upgrade step of 0.5.0 for a file that founds a cluster on a supplied CA.
    appendFileSync(cluster.at("cluster.yaml"), "auth: { enabled: false }\n");
    await cluster.must("up", "--yes");
    expect((await cluster.must("health")).stdout.match(healthLines)).toHaveLength(3);

    expect((await cluster.must("certs", "csr", "--out", "requests")).stdout).toBe(lines);
    expect(keys()).toEqual(made);
  });
}
