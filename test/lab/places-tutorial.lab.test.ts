import { faultsOn } from "../truth/catalogue/proof.js";
import { tutorial } from "./set-ups/on-hosts.js";

faultsOn(tutorial);
