/** Container images that are made from this machine's programs, since a lab reaches no registry. */
import { createHash } from "node:crypto";
import { existsSync } from "node:fs";
import { copyFile, mkdir, mkdtemp, readFile, rename, rm, symlink, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { clients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { must } from "./execute.ts";
import { labFolder, project } from "./folders.ts";
import type { LabHost } from "./host.ts";

export interface Image {
  readonly name: string;
  readonly command: readonly string[];
  /** Puts the image's files into `root`. `scratch` is an empty directory. */
  fill(root: string, scratch: string): Promise<void>;
}

const folder = join(labFolder, "images");
const path = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/** It has no shell, as etcd's own image has none. */
export const etcdImage = (version: string): Image => ({
  name: `etcd:${version}`,
  command: ["/usr/local/bin/etcd"],
  fill: (root) =>
    addPrograms(
      root,
      ["etcd", "etcdctl"].map((name) => join(etcdFolder(version), name)),
    ),
});

export const coreDnsImage: Image = {
  name: "coredns:1.8.4",
  command: ["/usr/local/bin/coredns"],
  fill: (root) => addPrograms(root, [clients.coreDns]),
};

/** Debian's static build, whatever its version is. It is only unpacked: it conflicts with the package `busybox`. */
export const busyboxImage: Image = {
  name: "busybox:1.37",
  command: ["sh"],
  async fill(root, scratch) {
    await must(["sh", "-c", "apt-get download busybox-static && dpkg -x busybox-static*.deb ."], { cwd: scratch });
    const unpacked = ["bin/busybox", "usr/bin/busybox"].map((place) => join(scratch, place)).find(existsSync);
    if (unpacked === undefined) throw new Error("the package busybox-static has no program busybox");
    await mkdir(join(root, "bin"));
    await copyFile(unpacked, join(root, "bin/busybox"));
    const applets = (await must([unpacked, "--list"])).trim().split("\n");
    for (const applet of applets.filter((name) => name !== "busybox"))
      await symlink("busybox", join(root, "bin", applet));
  },
};

async function addPrograms(root: string, programs: readonly string[]): Promise<void> {
  await mkdir(join(root, "usr/local/bin"), { recursive: true });
  for (const program of programs) await copyFile(program, join(root, "usr/local/bin", basename(program)));
  const libraries = ["/lib/x86_64-linux-gnu/libc.so.6", "/lib64/ld-linux-x86-64.so.2"];
  await must(["cp", "--parents", "--dereference", ...libraries, root]);
}

/** @returns a function that gives the host an image, once. `loader` is a command that reads its archive. */
export function imageLoader(host: LabHost, loader: string): (image: Image) => Promise<void> {
  const loaded = new Map<string, Promise<void>>();
  const load = async (image: Image): Promise<void> => {
    const archive = await archiveOf(image);
    const onHost = join("/srv", basename(archive));
    await copyFile(archive, join(host.root, onHost));
    await host.must(`${loader} <${onHost} && rm ${onHost}`, { timeout: 300_000 });
  };
  return (image) => {
    const loading = loaded.get(image.name) ?? load(image);
    loaded.set(image.name, loading);
    return loading;
  };
}

/** @returns a file as `docker save` writes it, which is kept for later labs */
async function archiveOf(image: Image): Promise<string> {
  const recipe = await readFile(join(project, "test", "lab", "images.ts"), "utf8");
  const digest = createHash("sha256").update(recipe).digest("hex").slice(0, 12);
  const archive = join(folder, `${image.name.replace(":", "-")}-${digest}.tar`);
  if (existsSync(archive)) return archive;
  await mkdir(folder, { recursive: true });
  const work = await mkdtemp(`${archive}.`);
  try {
    await must(["mkdir", "-p", "root", "scratch"], { cwd: work });
    await must(["mkdir", "-m", "1777", "root/tmp"], { cwd: work });
    await image.fill(join(work, "root"), join(work, "scratch"));
    await must(["tar", "-C", "root", "-cf", "layer.tar", "."], { cwd: work });
    const layer = await readFile(join(work, "layer.tar"));
    const config = {
      architecture: "amd64",
      os: "linux",
      config: { Env: [path], Cmd: image.command },
      rootfs: { type: "layers", diff_ids: [`sha256:${createHash("sha256").update(layer).digest("hex")}`] },
    };
    const manifest = [{ Config: "config.json", RepoTags: [image.name], Layers: ["layer.tar"] }];
    await writeFile(join(work, "config.json"), JSON.stringify(config));
    await writeFile(join(work, "manifest.json"), JSON.stringify(manifest));
    await must(["tar", "-cf", "image.tar", "layer.tar", "config.json", "manifest.json"], { cwd: work });
    await rename(join(work, "image.tar"), archive);
    return archive;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}
