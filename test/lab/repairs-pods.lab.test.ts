/**
 * Two of three pods lose their data.
 * @module-tag control-plane
 */
import { needClients } from "../recovery/real-clients.ts";
import { fixedCases } from "../repairs/fixed-cases.ts";

needClients();

fixedCases("pods", {
  "a lost quorum with HTTP on its own port":
    "seenFrom=kube,names=short,victims=majority,listeners=http-port,version=3.5.30",
  "a lost quorum whose certificate names only the Service":
    "seenFrom=kube,names=short,victims=majority,security=mutual,certified=service,version=3.6.16",
});
