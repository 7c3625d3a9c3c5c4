import { faultsOn } from "../truth/catalogue/proof.ts";
import { tutorial } from "./set-ups/on-hosts.ts";

// The files `repairs-*` have the faults of the data on units with flags and with mutual TLS.
faultsOn(tutorial, ["a stopped member", "NOSPACE"]);
