import { faultsOn } from "../truth/catalogue/proof.js";
import { kubesprayWrapper } from "./set-ups/in-containers.js";

faultsOn(kubesprayWrapper);
