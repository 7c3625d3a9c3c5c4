/** The only list of platforms. */
import { bitnamiChart, bitnamiContainer } from "./bitnami/platform.js";
import { compose } from "./compose/platform.js";
import { ofContainers } from "./containers.js";
import { controller } from "./controller/platform.js";
import { docker } from "./docker/platform.js";
import { k0s } from "./k0s/platform.js";
import { kubeadm } from "./kubeadm/platform.js";
import { own } from "./own/platform.js";
import { plain } from "./plain/platform.js";
import type { Platform } from "./platform.js";
import { k3s, rke2 } from "./rancher/platform.js";
import type { Site } from "./site.js";
import { statefulSet } from "./statefulset/platform.js";
import { swarm } from "./swarm/platform.js";
import { systemd } from "./systemd/platform.js";
import { talos } from "./talos/platform.js";

/** The first that recognizes a cluster is taken, so one that builds on another comes before it. */
export const everyPlatform: readonly Platform[] = [
  own,
  rke2,
  k3s,
  k0s,
  talos,
  kubeadm,
  controller,
  ofContainers(bitnamiChart),
  ofContainers(bitnamiContainer),
  ofContainers(statefulSet),
  ofContainers(swarm),
  ofContainers(compose),
  ofContainers(docker),
  systemd,
];

export const platformNamed = (id: string | undefined): Platform | undefined =>
  everyPlatform.find((platform) => platform.id === id);

export const platformAt = (site: Site): Platform =>
  platformNamed(site.platform) ?? everyPlatform.find((one) => one.recognizes(site)) ?? plain;
