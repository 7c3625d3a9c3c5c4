import { faultsOn } from "../truth/catalogue/proof.js";
import { dockerRun } from "./set-ups/in-containers.js";

faultsOn(dockerRun);
