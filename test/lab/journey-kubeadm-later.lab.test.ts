/**
 * The journey of `journey-kubeadm` with the later minor versions of etcd.
 * @module-tag control-plane
 */
import { describe } from "vitest";
import { StaticPods } from "../harness/drivers/static-pods.ts";
import { testOn } from "../harness/fixture.ts";
import { needClients } from "../recovery/real-clients.ts";
import { kubeadmJourney } from "./kubeadm-journey.ts";

needClients();

describe.each(["3.6.16", "3.7.3"])("etcd %s", (version) => {
  kubeadmJourney(testOn(() => StaticPods.boot(1, version)));
});
