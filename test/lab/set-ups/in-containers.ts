/** Set-ups with one container on each host, in the host's network. A host has etcd's image, and no other. */
import { copyFile } from "node:fs/promises";
import { join } from "node:path";
import { etcdFolder } from "../../support/etcd-binaries.ts";
import { putFiles } from "../by-layout.ts";
import type { LabHost } from "../host.ts";
import { etcdImage, imageLoader, type Image } from "../images.ts";
import type { Lab } from "../lab.ts";
import { kubesprayHosts, numbered, textsOf } from "./on-hosts.ts";
import { addFlag, addVariable, quotaBytes, unit, type SetUp, type Supervisor } from "./set-up.ts";

/** With all three programs, as etcd's own image. */
const releaseImage = (version: string): Image => ({
  ...etcdImage(version),
  name: `etcd:v${version}`,
  async fill(root, scratch) {
    await etcdImage(version).fill(root, scratch);
    await copyFile(join(etcdFolder(version), "etcdutl"), join(root, "usr/local/bin/etcdutl"));
  },
});

async function onEachHost(
  lab: Lab,
  { engine, version }: SetUp,
  install: (host: LabHost, index: number, image: string) => Promise<unknown>,
): Promise<void> {
  const image = releaseImage(version);
  // The first load may have to make the archive.
  for (const host of lab.hosts) await imageLoader(host, `${engine} load`)(image);
  await Promise.all(lab.hosts.map((host, index) => install(host, index, image.name)));
}

/** All containers, volumes and images of the host, so that a helper which is left shows too. */
const objectsOf = (engine: string, fields: string): string => `
${engine} inspect --format 'container/{{.Name}} ${fields}' $(${engine} ps --all --quiet)
${engine} volume ls --format 'volume/{{.Name}} present'
${engine} images --format 'image/{{.Repository}}:{{.Tag}} {{.ID}}'`;

/** Each start makes a new container, so its ID is no part of the definition. */
function unitWithContainer(name: string, engine: string): Supervisor {
  const fields = "{{.Image}} {{json .Config.Cmd}} {{json .HostConfig.RestartPolicy}} {{len .Mounts}} mounts";
  return { ...unit(name), definition: `${unit(name).definition}${objectsOf(engine, fields)}` };
}

function flagsOf(lab: Lab, index: number, scheme: "http" | "https"): string[] {
  const urlOf = (at: number, port: number): string => `${scheme}://${lab.hosts[at]?.address}:${port}`;
  return [
    `--name ${numbered[index]}`,
    `--listen-client-urls ${urlOf(index, 2379)} --advertise-client-urls ${urlOf(index, 2379)}`,
    `--listen-peer-urls ${urlOf(index, 2380)} --initial-advertise-peer-urls ${urlOf(index, 2380)}`,
    `--initial-cluster ${numbered.map((name, at) => `${name}=${urlOf(at, 2380)}`).join(",")}`,
    "--initial-cluster-state new --initial-cluster-token store",
    `--quota-backend-bytes ${quotaBytes}`,
    "--data-dir /etcd-data",
  ];
}

const continued = (lines: readonly string[]): string => lines.join(" \\\n  ");

const wrapperScript = (name: string, image: string): string => `#!/bin/bash
${continued([
  `/usr/bin/docker run --name=${name} --net=host --restart=on-failure:5`,
  "--env-file=/etc/etcd.env",
  "-v /etc/ssl/etcd/ssl:/etc/ssl/etcd/ssl:ro -v /var/lib/etcd:/var/lib/etcd:rw",
  `${image} /usr/local/bin/etcd "$@"`,
])}
`;

const wrapperUnit = (name: string): string => `[Unit]
Description=etcd in Docker
Wants=docker.socket
After=docker.service

[Service]
EnvironmentFile=-/etc/etcd.env
ExecStartPre=-/usr/bin/docker rm -f ${name}
ExecStart=/usr/local/bin/etcd
ExecStop=/usr/bin/docker stop ${name}
Restart=always
RestartSec=15s

[Install]
WantedBy=multi-user.target
`;

/** As with kubespray, /usr/local/bin/etcd is the script. */
export const kubesprayWrapper: SetUp = {
  version: "3.5.30",
  tls: true,
  engine: "docker",
  members: numbered,
  dataDirectory: "/var/lib/etcd",
  files: ["/usr/local/bin"],
  supervisor: unitWithContainer("etcd", "docker"),
  edit: addVariable("/etc/etcd.env"),
  async build(lab, certificatesOf) {
    await onEachHost(lab, this, async (host, index, image) => {
      const name = numbered[index] ?? "";
      await putFiles(host, {
        ...kubesprayHosts(textsOf(certificatesOf(host)))[index]?.files,
        "/etc/systemd/system/etcd.service": wrapperUnit(name),
        "/usr/local/bin/etcd": wrapperScript(name, image),
      });
      // Only the first start has the state "new".
      await host.must(`set -e
        chmod 750 /usr/local/bin/etcd; chmod -R go= /etc/ssl/etcd; mkdir -m 700 /var/lib/etcd
        sed -i 's/STATE=existing/STATE=new/' /etc/etcd.env
        systemctl daemon-reload; systemctl enable --now etcd
        until [ -d /var/lib/etcd/member/wal ]; do sleep 0.2; done
        sed -i 's/STATE=new/STATE=existing/' /etc/etcd.env`);
    });
  },
};

/** The owner keeps the command in a script, and runs it again to change a flag. */
export const dockerRun: SetUp = {
  version: "3.5.30",
  tls: false,
  engine: "docker",
  members: numbered,
  dataDirectory: "/var/lib/docker/volumes/etcd-data/_data",
  files: ["/root/run-etcd.sh"],
  supervisor: {
    stop: "docker stop etcd",
    start: "docker start etcd",
    startEdited: "docker rm etcd && sh /root/run-etcd.sh",
    hasCrashed: `[ "$(docker inspect --format '{{.RestartCount}}' etcd)" -gt 0 ]`,
    definition: objectsOf("docker", "{{.Id}} {{json .Config}} {{json .HostConfig}}"),
    output: "docker logs --tail 15 etcd",
  },
  edit: addFlag("/root/run-etcd.sh"),
  async build(lab) {
    await onEachHost(lab, this, async (host, index, image) => {
      const run = "docker run --detach --name etcd --restart always --network host --volume etcd-data:/etcd-data";
      const command = continued([run, `${image} /usr/local/bin/etcd`, ...flagsOf(lab, index, "http")]);
      await putFiles(host, { "/root/run-etcd.sh": `${command}\n` });
      await host.must("sh /root/run-etcd.sh");
    });
  },
};

const attachingUnit = `[Unit]
Description=etcd
After=docker.service

[Service]
ExecStart=/usr/bin/docker start -a etcd
ExecStop=/usr/bin/docker stop etcd
Restart=always
RestartSec=5s

[Install]
WantedBy=multi-user.target
`;

/** A unit starts a container that exists already. Its owner has made it again without the bootstrap flags. */
export const strippedContainer: SetUp = {
  ...dockerRun,
  files: ["/root/create-etcd.sh"],
  supervisor: {
    ...unitWithContainer("etcd", "docker"),
    startEdited: "docker rm etcd && sh /root/create-etcd.sh && systemctl start etcd",
  },
  edit: addFlag("/root/create-etcd.sh"),
  async build(lab) {
    await onEachHost(lab, this, async (host, index, image) => {
      const create = "docker create --name etcd --network host --volume etcd-data:/etcd-data";
      const command = continued([create, `${image} /usr/local/bin/etcd`, ...flagsOf(lab, index, "http")]);
      await putFiles(host, {
        "/root/create-etcd.sh": `${command.replaceAll(/--initial-\S+ \S+/g, "")}\n`,
        "/etc/systemd/system/etcd.service": attachingUnit,
      });
      await host.must(`set -e
        ${command}
        systemctl daemon-reload; systemctl enable --now etcd
        until docker exec etcd etcdctl --endpoints ${host.address}:2379 get /; do sleep 0.5; done`);
    });
    for (const host of lab.hosts) await host.must(`${this.supervisor.stop} && ${this.supervisor.startEdited}`);
  },
};

const podmanUnitFile = "/etc/systemd/system/container-etcd.service";

/** Podman writes the unit itself. It runs the container with `--rm`, so none exists while etcd is down. */
export const podmanUnit: SetUp = {
  version: "3.6.16",
  tls: true,
  engine: "podman",
  members: numbered,
  dataDirectory: "/srv/etcd/data",
  files: ["/srv/etcd/tls"],
  supervisor: unitWithContainer("container-etcd", "podman"),
  edit: addFlag(podmanUnitFile),
  async build(lab, certificatesOf) {
    await onEachHost(lab, this, async (host, index, image) => {
      const { ca, cert, key } = textsOf(certificatesOf(host));
      const tls = "/srv/etcd/tls";
      await putFiles(host, { [`${tls}/ca.crt`]: ca, [`${tls}/etcd.crt`]: cert, [`${tls}/etcd.key`]: key });
      const secured = ["--", "--peer-"].flatMap((side) => [
        `${side}cert-file /tls/etcd.crt ${side}key-file /tls/etcd.key`,
        `${side}trusted-ca-file /tls/ca.crt ${side}client-cert-auth`,
      ]);
      const create = `podman create --name etcd --network host -v /srv/etcd/data:/etcd-data -v ${tls}:/tls:ro`;
      await host.must(`set -e
        mkdir -m 700 /srv/etcd/data
        ${continued([create, `${image} /usr/local/bin/etcd`, ...secured, ...flagsOf(lab, index, "https")])}
        podman generate systemd --new --name etcd >${podmanUnitFile}
        podman rm etcd
        systemctl daemon-reload; systemctl enable --now container-etcd`);
    });
  },
};
