/** Members that share one certificate get separate ones while clients write. */
import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { verdictLine } from "../workload/verdict-line.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { onVersion } from "../support/matrix.ts";
import { connectTo, type Files } from "./handshakes.ts";
import { writeTo } from "./load.ts";
import { TrustSite } from "./site.ts";

const serialsOf = ({ members, name }: Spec): string[] =>
  members.flatMap(({ paths }) =>
    ["server", "peer"].map(
      (use) =>
        new X509Certificate(readFileSync(join(paths.certificates, name, "live", `${use}.pem`), "utf8")).serialNumber,
    ),
  );

describe.each(onVersion("3.4.23"))("three members of etcd %s with one certificate for all", (version) => {
  let site: TrustSite;
  afterEach(() => site?.leave());

  it("get separate certificates, and then only members can connect to the peer ports", async () => {
    site = await TrustSite.of(version);
    const ca = opensslCa(site.folder, "ca");
    const shared = opensslLeaf(site.folder, "ca", "etcd", { names: "IP:127.0.0.1" });
    const client = opensslLeaf(site.folder, "ca", "app");
    const given = `ca: { cert: ${ca.cert}, key: ${ca.key} }`;
    site.write(`{ ${given}, certificates: { cert: ${shared.cert}, key: ${shared.key} } }`);
    await site.up();
    const spec = await site.spec();
    expect(new Set(serialsOf(spec)).size).toBe(1);
    const files: Files = { ca: ca.cert, cert: client.cert, key: client.key };
    const peerOf = (one: Spec): string => one.members[1]?.peer.url ?? "";
    expect(await connectTo(peerOf(spec), files), "any client can connect to a peer port").toBeUndefined();

    const load = await writeTo(spec, () => files);
    await load.control(2_000);
    site.write(`{ ${given} }`);
    const plan = await load.during("change", () => site.up());
    const kinds = plan.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind));
    expect(kinds.filter((kind) => kind === "install-trust")).toHaveLength(3);
    expect(kinds.filter((kind) => kind === "restart-member")).toHaveLength(3);
    const verdict = await load.stop();
    console.log(`shared to own certificates on ${version}: ${verdictLine(verdict)}`);
    expect(verdict).toMatchObject({ failed: 0, lost: 0 });
    expect(new Set(serialsOf(spec)).size).toBe(6);
    expect((await site.plan()).stages).toEqual([]);
    expect(await connectTo(spec.members[1]?.client.url ?? "", files)).toBeUndefined();
    expect(await connectTo(peerOf(spec), files), "only members can connect now").toBeDefined();
  });
});
