import { faultsOn } from "../truth/catalogue/proof.ts";
import { strippedContainer } from "./set-ups/in-containers.ts";

faultsOn(strippedContainer, ["a damaged database"]);
