/** One host with Docker runs case after case, each as the same Compose project. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { createDockerLab } from "../../lab/by-docker.js";
import { must } from "../../lab/execute.js";
import { imageLoader } from "../../lab/images.js";
import { etcdFolder } from "../../support/etcd-binaries.js";
import { createCertificates } from "../certificates.js";
import { packageParts } from "../copy-build.js";
import type { CreateRepairLab } from "../site.js";
import { ComposeSite } from "./compose-site.js";
import { imageOf } from "./image.js";
import { buildOnHost } from "./shells.js";

export const createDockerRepairLab: CreateRepairLab = async (build) => {
  const { lab, host } = await createDockerLab();
  const programs = join(host.root, buildOnHost);
  mkdirSync(programs);
  await must(["cp", "-rL", ...packageParts.map((name) => join(build, name)), programs]);
  const load = imageLoader(host, "docker load");
  const certificatesFor = createCertificates(lab.folder);
  return {
    async open(one) {
      await load(imageOf(one));
      await must(["cp", "-rLuT", etcdFolder(one.version), join(programs, one.version)]);
      return new ComposeSite(host, one, certificatesFor);
    },
    destroy: () => lab.destroy(),
  };
};
