/** The certificate with which quorate checks peer listeners that have a CA of their own. */
import { join } from "node:path";
import type { ClientIdentity } from "./authority.ts";
import { nowOf, readSkews, type Ca } from "./ca.ts";
import type { TrustContext } from "./ca-succession.ts";
import { clockFault } from "../../base/tls/clock-skew.ts";
import { dateFaults, verdictOn } from "./judge.ts";
import { issueSet } from "./leaf.ts";
import { certificatesIn } from "./pem.ts";
import { probeProfile } from "./profile.ts";
import { revokedSerials } from "./revocation-record.ts";
import { publishSet, readLive, type SetFiles } from "./sets.ts";

type Probe = ClientIdentity["probe"];

const folderOf = ({ folder }: TrustContext): string => join(folder, "peer-probe");

const readFiles = (context: TrustContext): Promise<SetFiles | undefined> =>
  readLive(folderOf(context), ["ca.pem", "probe.pem", "probe-key.pem"]);

const probeIn = (files: SetFiles | undefined): Probe =>
  files && { ca: files["ca.pem"] ?? "", cert: files["probe.pem"] ?? "", key: files["probe-key.pem"] ?? "" };

/** Never issues one. */
export const storedPeerProbe = async (context: TrustContext): Promise<Probe> => probeIn(await readFiles(context));

/** The stored one while it is fit, and otherwise a new one. */
export async function peerProbe(context: TrustContext, ca: Ca): Promise<Probe> {
  const { spec, tls, options } = context;
  const profile = probeProfile(spec);
  const stored = await readFiles(context);
  const now = nowOf(options);
  const trusted = certificatesIn(ca.trusted() ?? "", ca.file);
  // An expired CA signs nothing, and the cluster must still be observed.
  if (trusted.every((one) => dateFaults(one, now).length > 0)) return probeIn(stored);
  if (stored !== undefined) {
    const pairs = new Map([[{ ...profile, what: "probe" }, stored["probe.pem"] ?? ""]]);
    const measure = { trusted, now, renewAt: tls.renewAt, revoked: revokedSerials(context.folder) };
    if (verdictOn(pairs, stored["ca.pem"] ?? "", measure).state === "ok") return probeIn(stored);
  }
  if (clockFault(await readSkews(options)) !== undefined) return probeIn(stored);
  const files = await issueSet({ probe: profile }, { ...context, ca });
  await publishSet(folderOf(context), files);
  return probeIn(files);
}
