import { needClients } from "../recovery/real-clients.ts";
import { kubeadmJourney } from "./kubeadm-journey.ts";

needClients();

kubeadmJourney("3.6.16");
