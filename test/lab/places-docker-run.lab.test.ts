import { faultsOn } from "../truth/catalogue/proof.ts";
import { dockerRun } from "./set-ups/in-containers.ts";

faultsOn(dockerRun);
