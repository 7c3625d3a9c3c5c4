/** While `serve` watches through a relay, a unit removes its crashed container and runs a new one. etcdctl judges. */
import { afterAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { putFiles } from "./by-layout.ts";
import { createDockerLab } from "../harness/drivers/docker.ts";
import { until } from "./execute.ts";
import { busyboxImage, etcdImage, imageLoader } from "./images.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());
const { host } = site;

const image = etcdImage("3.5.30");
const quorate = "/opt/quorate/node /opt/quorate/dist/cli/main.js";

/** Without a network, nothing but a relay reaches the member. */
const definition = (name: string): string =>
  `--name ${name} --network none --volume ${name}:/data ${image.name} /usr/local/bin/etcd --data-dir /data`;

const units = {
  podman: async (name: string): Promise<void> => {
    await host.must(`set -e
      podman create ${definition(name)}
      podman generate systemd --new --name ${name} >/etc/systemd/system/${name}.service
      podman rm ${name}`);
  },
  docker: (name: string): Promise<void> =>
    putFiles(host, {
      [`/etc/systemd/system/${name}.service`]: `[Service]
ExecStartPre=-/usr/bin/docker rm --force ${name}
ExecStart=/usr/bin/docker run --rm ${definition(name)}
Restart=always
`,
    }),
};

test.each(["podman", "docker"] as const)("%s", async (engine) => {
  const name = `kv-${engine}`;
  for (const one of [image, busyboxImage]) await imageLoader(host, `${engine} load`)(one);
  await units[engine](name);
  await host.must(`systemctl daemon-reload && systemctl start ${name}`);
  const etcdctl = (words: string) => host.exec(`${engine} exec ${name} /usr/local/bin/etcdctl ${words}`);
  await until("etcd to serve", 60_000, async () => (await etcdctl("put one 1")).code === 0);
  await host.must(`systemd-run --unit watch-${name} --setenv HOME=/root ${quorate} serve --container ${name}`);
  const relays = async (): Promise<string> =>
    (await host.must(`${engine} ps --filter name=quorate-relay-${name} --format '{{.Names}}'`)).trim();
  await until("a relay to run", 60_000, async () => (await relays()) !== "");
  const first = await relays();
  const containerId = async (): Promise<string> =>
    (await host.exec(`${engine} inspect --format '{{.Id}}' ${name}`)).stdout;
  const crashed = await containerId();

  await host.must(`kill -KILL "$(${engine} inspect --format '{{.State.Pid}}' ${name})"`);

  await until("the unit to bring etcd back", 60_000, async () => (await etcdctl("get one")).stdout === "one\n1\n");
  expect(await containerId()).not.toBe(crashed);
  await until("serve to watch the new container", 90_000, async () => {
    const now = await relays();
    return now !== "" && !now.includes(first);
  });
  const status = await host.exec(`HOME=/root ${quorate} status --container ${name}`);
  expect(status.stdout, status.stderr).toContain("healthy");
  await host.must(`systemctl stop watch-${name} ${name}`);
});
