/** Asks the rule of new connections about quorate and a member that was found. The planner does so for a cluster file. */
import type { X509Certificate } from "node:crypto";
import { getCACertificates } from "node:tls";
import { leafIn, readableCertificates } from "../../../adapters/pki/leaf-certificate.ts";
import { fingerprintsOf } from "../../../adapters/pki/pem.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { again, byHand } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { canDial, obstacleText, type Dial, type Obstacle } from "../../../base/tls/can-dial.ts";
import { clientSide, memberSide, type Settings } from "../../../base/tls/side.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { ListenerFiles } from "../../../cluster-file/workload.ts";
import type { ClientPem, World } from "../../../world/world.ts";
import type { Trial } from "./trial.ts";

export interface Handshake {
  readonly member: string;
  readonly settings: Settings;
  readonly files: ListenerFiles | undefined;
  readonly own: ClientPem | undefined;
  /** The name that the member's certificate must have; undefined where that is taken from the certificate. */
  readonly host: string | undefined;
  readonly verifiesMember: boolean;
}

export function handshakeTrial({ name, client }: MemberSpec, spec: Connection, world: World): Trial[] {
  const { members = [], clientTrust } = spec.workload ?? spec.machines ?? {};
  const found = members.find((one) => one.name === name);
  if (found === undefined || !client.url.startsWith("https:")) return [];
  const host = spec.login?.serverName ?? client.address;
  const handshake = {
    member: name,
    settings: ("settings" in found ? found.settings : found.place.definition?.settings) ?? {},
    files: found.clientFiles,
    host: clientTrust?.otherNames?.has(host) === true ? undefined : host,
    verifiesMember: (spec.login?.insecureSkipTlsVerify ?? clientTrust?.insecureSkipTlsVerify) !== true,
  };
  async function run(): Promise<string | undefined> {
    const refusal = refusalOf({ ...handshake, own: await world.foundLogin?.storedClient() }, world.clock.now());
    if (refusal !== undefined) throw refusal;
    const isUnread = handshake.verifiesMember && handshake.files?.certificate === undefined;
    return isUnread ? "the member's own could not be read" : undefined;
  }
  return [{ what: "the certificates for the client port", member: name, run }];
}

const nameCertificate = [byHand`name a client certificate that it accepts, with --cert and --key`];

/** @returns undefined unless an obstacle is known */
export function refusalOf(handshake: Handshake, now: number): QuorateError | undefined {
  const dial = dialOf(handshake, now);
  const refusal = (why: string, remedies: readonly Remedy[]): QuorateError =>
    new QuorateError("E_CANNOT_ASK", `${handshake.member} could not be asked after the repair: ${why}`, { remedies });
  if (dial.listener.verifiesDiallers && handshake.own?.cert === undefined)
    return refusal("it demands a client certificate, and none could be read", nameCertificate);
  const obstacle = canDial(dial, now).obstacles.find((one) => handshake.verifiesMember || !isOfVerification(one));
  return obstacle && refusal(obstacleText(dial, obstacle), nextStepFor(obstacle));
}

const isOfVerification = ({ certificateOf, kind }: Obstacle): boolean =>
  certificateOf === "listener" && kind !== "key-type";

function nextStepFor(obstacle: Obstacle): readonly Remedy[] {
  if (obstacle.certificateOf === "dialler") return nameCertificate;
  if (!isOfVerification(obstacle)) return [byHand`correct its settings`, again];
  if (obstacle.kind === "issuer") return [byHand`name the CA that has issued it, with --cacert`];
  return [byHand`replace that certificate, or accept it with --insecure-skip-tls-verify`];
}

function dialOf({ member, settings, files, own, host }: Handshake, now: number): Dial {
  const ownCas = readableCertificates(own?.ca ?? getCACertificates().join("\n"));
  const memberCas = readableCertificates(files?.ca);
  const certificate = leafIn(files?.certificate, ownCas, now);
  return {
    dialler: clientSide("quorate", { certificate: leafIn(own?.cert, memberCas, now), trustedCas: known(ownCas) }),
    listener: memberSide(member, "client", settings, { certificate, trustedCas: known(memberCas) }),
    // Unlike Go, Node may accept the common name.
    host: certificate?.commonName === host ? undefined : host,
  };
}

const known = (cas: readonly X509Certificate[]): string[] | undefined =>
  cas.length === 0 ? undefined : fingerprintsOf(cas);
