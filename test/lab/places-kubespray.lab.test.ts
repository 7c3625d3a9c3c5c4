import { faultsOn } from "../truth/catalogue/proof.js";
import { kubespray } from "./set-ups/on-hosts.js";

faultsOn(kubespray);
