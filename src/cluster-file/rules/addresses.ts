/** Addresses that others dial: the members', and extra names in certificates. */
import { isLoopback, parseAddress, parseCertificateName, undiallable } from "../address.ts";
import { quoted, type Problem, type YamlPath } from "../problem.ts";
import type { Candidate } from "../resolve/resolve.ts";
import { writtenTls } from "../resolve/tls.ts";

export function addresses({ file, entries }: Candidate): (Problem | undefined)[] {
  const local = file.hosts === "local";
  const members = entries.flatMap(({ address, client, peer, ssh, at }) => {
    // No other member dials it, and quorate runs beside it.
    const mayBeLoopback = local || (entries.length === 1 && ssh?.machine !== undefined);
    const path = (...rest: string[]): YamlPath => [...at, ...rest];
    if (address === undefined && !local) return missing(path("address"));
    return [
      advertised(address, path("address"), mayBeLoopback),
      advertised(client?.address, path("client", "address"), mayBeLoopback),
      advertised(peer?.address, path("peer", "address"), mayBeLoopback),
    ];
  });
  return [
    ...members,
    ...(writtenTls(file)?.sans ?? []).map((name, index) => certificateName(name, ["tls", "sans", index])),
  ];
}

function advertised(written: string | undefined, path: YamlPath, mayBeLoopback: boolean): Problem | undefined {
  if (written === undefined) return undefined;
  const address = parseAddress(written);
  if (address.kind === "wrong") return wrong(written, path, address.why, address.next);
  const why = undiallable(address.text);
  if (why !== undefined) return wrong(written, path, why, "write the address that the other members dial");
  if (!mayBeLoopback && isLoopback(address.text)) {
    return wrong(
      written,
      path,
      "is loopback: no other machine can dial it",
      "write the host's own address, or `hosts: local` for a cluster on this machine",
    );
  }
  return undefined;
}

/** A certificate may also have loopback addresses. */
function certificateName(written: string, path: YamlPath): Problem | undefined {
  const address = parseCertificateName(written);
  return address.kind === "wrong" ? wrong(written, path, address.why, address.next) : undefined;
}

const missing = (path: YamlPath): Problem => ({
  code: "E_SPEC_MISSING",
  path,
  message: "`address` is missing",
  expected: "an IP address or a host name",
  found: "nothing",
  next: "add `address: …`",
});

function wrong(written: string, path: YamlPath, why: string, next?: string): Problem {
  const expected = "an IP address or a host name that others can dial";
  return {
    code: "E_SPEC_ADDRESS",
    path,
    message: `${quoted(written)} ${why}`,
    expected,
    value: written,
    found: quoted(written),
    next,
  };
}
