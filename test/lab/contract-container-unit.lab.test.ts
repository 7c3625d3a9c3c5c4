/** The contract of places, on somebody else's unit that makes a container at each start. */
import { afterAll } from "vitest";
import { placeContract } from "../places/contract.ts";
import { data, digestsOf, environmentFile, etcdctlIn, onHost, settingsAt, version } from "../places/on-host.ts";
import { putFiles } from "./by-layout.ts";
import { etcdImage, imageLoader } from "./images.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";

const image = etcdImage(version);

const unit = `[Unit]
After=docker.service

[Service]
ExecStart=/usr/bin/docker run --rm --name etcd --network host --env-file /etc/etcd.env -v ${data}:${data} ${image.name} /usr/local/bin/etcd
ExecStop=/usr/bin/docker stop etcd
Restart=always
RestartSec=1
`;

let lab: Lab;
afterAll(() => lab?.destroy());

placeContract(async () => {
  lab = await createLab({ hosts: tutorialHosts.slice(0, 1), containers: true });
  const host = lab.host("etcd-host0");
  const settings = settingsAt(host);
  await imageLoader(host, "docker load")(image);
  await putFiles(host, { "/etc/systemd/system/etcd.service": unit, "/etc/etcd.env": environmentFile(settings) });
  await host.must(`mkdir -m 700 ${data} && systemctl daemon-reload && systemctl start etcd`);
  return {
    ...onHost(lab, host),
    found: { kind: "owners-unit", name: "one", data, settings },
    // The unit makes a new container, so `--rm` loses nothing.
    stopEffects: [],
    etcdctl: etcdctlIn(lab, [`--endpoints=http://${host.address}:2379`]),
    definition: async () => `${await digestsOf(host, "/etc")}${await host.must("docker ps -a --format '{{.Names}}'")}`,
  };
});
