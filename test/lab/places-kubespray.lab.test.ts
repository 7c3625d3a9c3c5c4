import { faultsOn } from "../truth/catalogue/proof.ts";
import { kubespray } from "./set-ups/on-hosts.ts";

// The files `repairs-*` have the faults of the data on units of this shape.
faultsOn(kubespray, ["a stopped member", "NOSPACE"]);
