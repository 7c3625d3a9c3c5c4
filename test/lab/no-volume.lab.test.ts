/** An entry script overrides the variable that the Compose file sets. The tests build on each other. */
import { cp, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { stringify } from "yaml";
import { needClients } from "../recovery/real-clients.ts";
import { plainOutput } from "../support/plain-output.ts";
import { said } from "../support/ended.ts";
import { createDockerLab } from "../harness/drivers/docker.ts";
import { busyboxImage, etcdImage, imageLoader, type Image } from "./images.ts";
import { quoted, slowlyUntil } from "../harness/drivers/containers.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { must } from "./execute.ts";

needClients();
const site = await createDockerLab();
afterAll(() => site.destroy());
const { host } = site;

const version = "3.5.30";
const inner = "/bitnami/etcd/data";

/** Its name is that of an image whose scripts quorate does not read, and its tag has no whole version. */
const image: Image = {
  name: "bitnami-like-etcd:3.5",
  command: ["/entrypoint.sh"],
  async fill(root, scratch) {
    await busyboxImage.fill(root, scratch);
    await etcdImage(version).fill(root, scratch);
    const script = `#!/bin/sh\nexport ETCD_DATA_DIR=${inner}\nexec etcd\n`;
    await writeFile(join(root, "entrypoint.sh"), script, { mode: 0o755 });
    await must(["install", "-d", "-o", "1001", "-m", "700", join(root, inner)]);
  },
};

await imageLoader(host, "docker load")(image);
await host.must("mkdir -p /srv/shop");
// The lab has installed quorate on the host.
await cp(etcdFolder(version), join(host.root, "opt/quorate", version), { recursive: true, dereference: true });
const program = "/opt/quorate/node /opt/quorate/dist/cli/main.js";

function run(words: readonly string[]) {
  const variables = { HOME: "/root", PATH: `/opt/quorate/${version}:/usr/local/bin:/usr/bin:/bin`, ...plainOutput };
  const command = words[0] === "quorate" ? `${program} ${quoted(words.slice(1))}` : quoted(words);
  const environment = quoted(Object.entries(variables).map((pair) => pair.join("=")));
  return host.exec(`cd /root && exec env ${environment} ${command}`, { timeout: 300_000 });
}

async function writeProject(...volumes: string[]): Promise<void> {
  const urls = { ETCD_LISTEN_CLIENT_URLS: "http://0.0.0.0:2379", ETCD_ADVERTISE_CLIENT_URLS: "http://etcd:2379" };
  const service = {
    image: image.name,
    container_name: "etcd",
    user: "1001",
    restart: "always",
    environment: { ETCD_NAME: "s1", ETCD_DATA_DIR: "/etcd-data", ...urls },
    volumes: ["./etcd-data:/etcd-data", ...volumes],
  };
  await writeFile(join(host.root, "srv/shop/compose.yaml"), stringify({ services: { etcd: service } }));
}

const etcdctl = (words: string) => host.exec(`docker exec etcd etcdctl ${words}`);
const untilServing = () => slowlyUntil("etcd serves", async () => (await etcdctl("endpoint health")).code === 0);
const keys = async () => (await etcdctl("get --prefix --keys-only key")).stdout.split("\n").filter(Boolean);
const written = Array.from({ length: 8 }, (_, index) => `key${index}`);

async function findings() {
  const ended = await run(["quorate", "doctor", "--container", "etcd", "--json"]);
  const answer = JSON.parse(ended.stdout) as { diagnosis: { findings: { id: string; commands: string[][] }[] } };
  return answer.diagnosis.findings;
}

test("doctor warns while the member is healthy, and names the directory that etcd uses", async () => {
  await writeProject();
  await host.must("cd /srv/shop && docker compose up --detach", { timeout: 300_000 });
  await untilServing();
  for (const key of written) await etcdctl(`put ${key} value`);
  const ended = await run(["quorate", "doctor", "--container", "etcd"]);
  expect(said(ended)).toContain(inner);
  expect((await findings()).map(({ id }) => id)).toEqual(["data-on-no-volume"]);
});

test("a restore is refused, with steps that save the data first", async () => {
  const backup = await run(["quorate", "backup", "--container", "etcd"]);
  expect(backup.code, said(backup)).toBe(0);
  const ended = await run(["quorate", "restore", "--container", "etcd", "--yes"]);
  expect(said(ended)).toContain("E_DATA_ELSEWHERE");
  expect(said(ended)).toContain(`docker cp etcd:${inner}/. /srv/shop/etcd-saved`);
  expect(await keys()).toEqual(written);
});

test("its advice keeps every key, and then the data outlives the container", async () => {
  const { commands } = (await findings())[0]!;
  for (const words of commands) {
    if (words.includes("up")) await writeProject(`/srv/shop/etcd-saved:${inner}`);
    const ended = await run(words);
    expect(ended.code, said(ended)).toBe(0);
  }
  await host.must("cd /srv/shop && docker compose up --detach --force-recreate", { timeout: 300_000 });
  await untilServing();
  expect(await keys()).toEqual(written);
  expect(await findings()).toEqual([]);
});

test("a damaged database is then restored at the place that the script chooses", async () => {
  const database = "/srv/shop/etcd-saved/member/snap/db";
  await host.must(
    `docker kill etcd && dd if=/dev/urandom of=${database} bs=4096 count=4 conv=notrunc && docker start etcd`,
  );
  const ended = await run(["quorate", "restore", "--container", "etcd", "--yes"]);
  expect(ended.code, said(ended)).toBe(0);
  expect(await keys()).toEqual(written);
});

test("the last backup tells the version where neither the tag nor the log does", async () => {
  const listening = "-e ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379 -e ETCD_ADVERTISE_CLIENT_URLS=http://quiet:2379";
  await host.must(`docker run -d --name quiet -e ETCD_LOG_LEVEL=error ${listening} -v quiet:${inner} ${image.name}`);
  await slowlyUntil("etcd serves", async () => (await host.exec("docker exec quiet etcdctl put a b")).code === 0);
  const backup = await run(["quorate", "backup", "--container", "quiet"]);
  expect(backup.code, said(backup)).toBe(0);
  await host.must("docker kill quiet && rm -r /var/lib/docker/volumes/quiet/_data/member");
  const ended = await run(["quorate", "restore", "--container", "quiet", "--yes"]);
  expect(ended.code, said(ended)).toBe(0);
  expect(await host.must("docker exec quiet etcdctl get a --print-value-only")).toBe("b\n");
});
