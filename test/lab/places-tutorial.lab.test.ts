import { faultsOn } from "../truth/catalogue/proof.js";
import { tutorial } from "./set-ups/on-hosts.js";

// The files `repairs-*` have the faults of the data on units with flags and with mutual TLS.
faultsOn(tutorial, ["a stopped member", "NOSPACE"]);
