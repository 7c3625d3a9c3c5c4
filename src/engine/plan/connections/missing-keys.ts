/** Finds the step that would fail midway, since it needs a private key that is not on this machine. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { replacesCertificates, type Step } from "../../steps/kinds.ts";
import { finishCaChange } from "../hazards/former-ca-key.ts";
import { upWithKey } from "../hazards/own-certificate.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";
import type { TlsContext } from "./simulate.ts";

export function missingKey(context: TlsContext, { stages }: Plan): Problem | undefined {
  const steps = stages.flatMap((stage) => stage.steps);
  return steps.map((step) => suppliedKeyOf(step, context) ?? caKeyOf(step, context)).find((one) => one !== undefined);
}

function suppliedKeyOf({ kind, member }: Step, { outlook }: TlsContext): Problem | undefined {
  const path = kind === "install-trust" ? outlook.members[member]?.missingKey : undefined;
  if (path === undefined) return undefined;
  const message = `${member} needs its certificates installed, and the key ${path} does not exist`;
  return refuse("E_TLS_FILE", member, message, "put that key on this machine");
}

function caKeyOf(step: Step, context: TlsContext): Problem | undefined {
  const signer = signerFor(step, context);
  if (signer === undefined || context.outlook.canSign[signer]) return undefined;
  const needs = `${step.member} needs ${step.kind === "put-list" ? "a new CRL" : "new certificates"}`;
  const lack = `${needs}, and the CA's key is not on this machine`;
  const { own } = context.observation;
  if (own?.person !== undefined && !own.hasCaKey)
    return refuse("E_CA_KEY_ABSENT", step.member, lack, adviceFor(context.spec, upWithKey));
  if (signer === "former" && context.observation.trustAnchors?.lacksFormerKey === true) {
    const message = `${needs} of the former CA, since awaited clients may trust only that one, and its key is not on this machine`;
    return refuse("E_CA_KEY_ABSENT", step.member, message, adviceFor(context.spec, finishCaChange));
  }
  if (signer === "former") {
    const message = `${needs} before the members trust the new CA, and the key of the former CA is not on this machine`;
    const remedy = byHand`put \`tls.ca\` back, and run ${quorate("up")} for the other changes; then change the CA`;
    return refuse("E_CA_KEY_ABSENT", step.member, message, adviceFor(context.spec, remedy));
  }
  const next =
    step.kind === "put-list"
      ? "copy the CA's private key to this machine, or set `tls.revocation` to false, which makes revoked certificates valid again"
      : undefined;
  return refuse("E_CA_KEY_ABSENT", step.member, lack, next);
}

/** @returns undefined when the step installs nothing that has yet to be signed */
export function signerFor(step: Step, { outlook, facts }: TlsContext): "desired" | "former" | undefined {
  if (step.kind === "put-list") {
    const needsOtherSigner = step.signer === "desired" && facts.members[step.member]?.list === "former";
    return outlook.hasCrl && !needsOtherSigner ? undefined : step.signer;
  }
  if (!replacesCertificates(step)) return undefined;
  const isSigned = step.kind === "install-trust" && outlook.members[step.member]?.isSigned !== false;
  return isSigned ? undefined : (step.issuer ?? "desired");
}
