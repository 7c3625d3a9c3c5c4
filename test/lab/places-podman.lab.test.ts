import { faultsOn } from "../truth/catalogue/proof.ts";
import { podmanUnit } from "./set-ups/in-containers.ts";

faultsOn(podmanUnit);
