/** One host with Docker runs case after case, each as the same Compose project. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { createDockerLab } from "../../harness/drivers/docker.ts";
import { must } from "../../lab/execute.ts";
import { imageLoader } from "../../lab/images.ts";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { createCertificates } from "../certificates.ts";
import { packageParts } from "../../cases/build.ts";
import type { CreateRepairLab } from "../site.ts";
import { ComposeSite } from "./compose-site.ts";
import { imageOf } from "./image.ts";
import { buildOnHost } from "./shells.ts";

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
