import { faultsOn } from "../truth/catalogue/proof.js";
import { strippedContainer } from "./set-ups/in-containers.js";

faultsOn(strippedContainer, ["a damaged database"]);
