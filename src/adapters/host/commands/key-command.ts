/** The command that creates a private key on the host, and a certificate request for it. */
import { QuorateError } from "../../../base/errors/errors.ts";
import type { HostAction } from "../action.ts";
import type { Command } from "./command.ts";
import { quote, quoteOwnership, quotePath } from "../quote.ts";
import { shellScript } from "../shell-script.ts";

/** Options of `openssl genpkey`. */
const recipes: Readonly<Record<string, string>> = {
  "ecdsa-p256": "-algorithm EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve",
  "ecdsa-p384": "-algorithm EC -pkeyopt ec_paramgen_curve:P-384 -pkeyopt ec_param_enc:named_curve",
  "rsa-2048": "-algorithm RSA -pkeyopt rsa_keygen_bits:2048",
  "rsa-3072": "-algorithm RSA -pkeyopt rsa_keygen_bits:3072",
  "rsa-4096": "-algorithm RSA -pkeyopt rsa_keygen_bits:4096",
  ed25519: "-algorithm ED25519",
};

export function makeKey(action: Extract<HostAction, { do: "make-key" }>): Command {
  const recipe = recipes[action.algorithm];
  if (recipe === undefined) throw new QuorateError("E_HOST_VALUE", "not a key algorithm", { found: action.algorithm });
  const args = [quotePath(action.path), quoteOwnership(action), ...recipe.split(" ").map(quote)];
  return {
    intent: `make the key ${action.path}`,
    script: shellScript("host/scripts/make-key.sh", args),
    timeoutMs: 120_000,
    answer: action.csr,
  };
}
