import { faultsOn } from "../truth/catalogue/proof.js";
import { debian } from "./set-ups/on-hosts.js";

faultsOn(debian);
