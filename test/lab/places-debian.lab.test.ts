import { faultsOn } from "../truth/catalogue/proof.ts";
import { debian } from "./set-ups/on-hosts.ts";

// The files `repairs-*` have the other faults of the data on units with variables and without TLS.
faultsOn(debian, ["a stopped member", "a damaged WAL", "NOSPACE"]);
