/** The only list of platforms. */
import { bitnamiChart, bitnamiContainer } from "./bitnami/platform.ts";
import { compose } from "./compose/platform.ts";
import { ofContainers } from "./containers.ts";
import { controller } from "./controller/platform.ts";
import { docker } from "./docker/platform.ts";
import { k0s } from "./k0s/platform.ts";
import { kubeadm } from "./kubeadm/platform.ts";
import { own } from "./own/platform.ts";
import { plain } from "./plain/platform.ts";
import type { Platform } from "./platform.ts";
import { k3s, rke2 } from "./rancher/platform.ts";
import type { Site } from "./site.ts";
import { statefulSet } from "./statefulset/platform.ts";
import { swarm } from "./swarm/platform.ts";
import { systemd } from "./systemd/platform.ts";
import { talos } from "./talos/platform.ts";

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
