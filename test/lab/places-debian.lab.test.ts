import { faultsOn } from "../truth/catalogue/proof.js";
import { debian } from "./set-ups/on-hosts.js";

// The files `repairs-*` have the other faults of the data on units with variables and without TLS.
faultsOn(debian, ["a stopped member", "a damaged WAL", "NOSPACE"]);
