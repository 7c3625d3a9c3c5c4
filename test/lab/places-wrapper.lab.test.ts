import { faultsOn } from "../truth/catalogue/proof.ts";
import { kubesprayWrapper } from "./set-ups/in-containers.ts";

faultsOn(kubesprayWrapper);
