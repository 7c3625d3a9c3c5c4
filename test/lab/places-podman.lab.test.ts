import { faultsOn } from "../truth/catalogue/proof.js";
import { podmanUnit } from "./set-ups/in-containers.js";

faultsOn(podmanUnit);
