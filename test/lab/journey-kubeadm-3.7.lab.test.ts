import { needClients } from "../recovery/real-clients.js";
import { kubeadmJourney } from "./kubeadm-journey.js";

needClients();

kubeadmJourney("3.7.3");
