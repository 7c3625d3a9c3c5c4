/** The executable of a release on a host that has no Node. */
import { execFile, spawn } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { startReceiver } from "../monitor/receiver.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { mockEnvironment, MockS3 } from "../vault/mock-s3.ts";
import { builtExecutable } from "./executable.ts";
import { execute, must } from "./execute.ts";
import { project } from "./folders.ts";
import { createLab, tutorialHosts } from "./lab.ts";
import { said } from "../support/ended.ts";

const executable = await builtExecutable();
const lab = await createLab({ hosts: tutorialHosts.slice(0, 1) });
afterAll(() => lab.destroy());
const host = lab.host("etcd-host0");
await must(["cp", executable, join(host.root, "usr/local/bin/quorate")]);
await must(["cp", `${executable}.libatomic.so.1`, join(host.root, "usr/local/bin/libatomic.so.1")]);
await host.must("rm -f /usr/lib/*/libatomic.so*; ldconfig");
await must(["cp", "-rL", etcdFolder("3.5.30"), join(host.root, "opt/3.5.30")]);
await host.must("chmod -R a+rX /opt/3.5.30");

const eventually = <T>(read: () => T | Promise<T>) => expect.poll(read, { timeout: 120_000, interval: 500 });

/** The body of a page of `quorate serve` on the host's loopback. */
async function get(port: number, path: string): Promise<string> {
  const script = `fetch("http://127.0.0.1:${port}${path}").then((got) => got.text()).then((text) => process.stdout.write(text))`;
  return (await execute(["nsenter", `--target=${host.init}`, "--net", process.execPath, "-e", script])).stdout;
}

test(
  "the host has no Node, and the executable has the package's files and text libraries",
  { tags: ["promise/executable"] },
  async () => {
    expect(await host.must("find / -xdev -type f \\( -name node -o -name nodejs -o -name 'libnode*' \\)")).toBe("");
    const { version } = JSON.parse(await readFile(join(project, "package.json"), "utf8")) as { version: string };
    expect(await host.exec("quorate --version")).toMatchObject({ code: 0, stdout: `${version}\n`, stderr: "" });
    expect(await host.must("quorate explain E_USAGE")).toContain("Nothing was observed or changed");
    const misspelt = await host.exec("cd /tmp; printf 'name: 日本語\\nmembres: {}\\n' > cluster.yaml; quorate plan");
    expect(said(misspelt)).toContain("did you mean `members`?");
  },
);

test(
  "on a host without libatomic, it takes the one beside itself, and from there no library that the host has",
  { tags: ["promise/executable"] },
  async () => {
    await host.must("mkdir /opt/copy; mv /usr/local/bin/libatomic.so.1 /opt/copy; cp /usr/local/bin/quorate /opt/copy");
    onTestFinished(async () => void (await host.must("mv /opt/copy/libatomic.so.1 /usr/local/bin; rm -r /opt/copy")));
    expect((await host.exec("quorate --version")).stderr).toContain("libatomic.so.1: cannot open shared object file");
    await host.must(
      "echo planted | tee /opt/copy/libc.so.6 /opt/copy/libstdc++.so.6; ln -s /opt/copy/quorate /opt/link",
    );
    expect(await host.must("/opt/link explain E_USAGE")).toContain("Nothing was observed or changed");
    expect(await readFile(`${executable}.licenses.txt`, "utf8")).toContain("GCC RUNTIME LIBRARY EXCEPTION");
  },
);

test(
  "it creates a cluster, and its units back it up and serve the page",
  { tags: ["promise/executable"] },
  async () => {
    const file = `name: own\nhosts: local\nallow-single: true\nmembers: { a: {} }
release: { sources: [given], from: /opt/3.5.30 }\nbackup: { every: 1h, to: [/root/vault] }\n`;
    // On a real machine, the unit's own /proc has the same boot ID as that of the machine.
    await host.must("umount /proc/sys/kernel/random/boot_id; mkdir /root/own");
    await writeFile(join(host.root, "root/own/cluster.yaml"), file);
    const quorate = (words: string): Promise<string> => host.must(`cd /root/own; quorate ${words}`);
    await quorate("up --yes");
    await quorate("backup schedule");
    await eventually(() => host.must("journalctl -u quorate-backup-own")).toContain("Finished");
    expect(await quorate("backups --json")).toContain("provenAt");
    await quorate("serve --install");
    expect(await host.must("cat /etc/systemd/system/quorate-serve.service")).toMatch(
      /^ExecStart="?\/usr\/local\/bin\/quorate"? "?serve/m,
    );
    for (const name of ["index.html", "page.js", "page.css", "icon.svg"]) {
      const built = await readFile(join(project, "dist", "page", name), "utf8");
      expect(await get(9379, name === "index.html" ? "/" : `/${name}`)).toBe(built);
    }
    await eventually(() => host.must("journalctl -u quorate-serve")).toContain("own: healthy");
    await quorate("serve --install --remove");
  },
);

describe("without /proc, root, an entry in /etc/passwd, and any tool but sh, rm and sleep", () => {
  const endpoints = "--endpoints 127.0.0.1:4379";
  const etcdctl = (words: string): Promise<string> => host.must(`/opt/3.5.30/etcdctl ${endpoints} ${words}`);
  const bare = (words: string): string =>
    `unshare --mount sh -ec 'mount -t tmpfs none /proc; cd /srv/bare
      exec setpriv --reuid 4242 --regid 4242 --clear-groups env -i HOME=/srv/bare PATH=/srv/bare/bin:/opt/3.5.30 \
        /usr/local/bin/quorate ${words}'`;
  const quorate = (words: string): Promise<string> => host.must(bare(words));

  test("the verbs work with an endpoint", async () => {
    await host.must(`mkdir -p /srv/bare/bin; ln -s /bin/rm /bin/sleep /srv/bare/bin; chown 4242 /srv/bare
      systemd-run /opt/3.5.30/etcd --data-dir /var/lib/plain --listen-peer-urls http://127.0.0.1:4380 \
        --listen-client-urls http://127.0.0.1:4379 --advertise-client-urls http://127.0.0.1:4379`);
    await eventually(() => etcdctl("put /a first")).toContain("OK");
    await etcdctl("put /a kept");
    expect(await quorate(`status ${endpoints}`)).toContain("3.5.30");
    for (const verb of ["health", "hash-check"]) await quorate(`${verb} ${endpoints}`);
    expect(said(await host.exec(bare(`advise ${endpoints}`)))).toContain("single-member");
    await quorate(`backup ${endpoints} --vault vault`);
    expect(await quorate("backups --vault vault --json")).toContain("provenAt");
    await quorate(`export keys ${endpoints} >keys.jsonl`);
    await etcdctl("del /a");
    await quorate(`import keys keys.jsonl ${endpoints} --yes`);
    expect(await etcdctl("get /a")).toBe("/a\nkept\n");
    await quorate(`compact ${endpoints} --keep 1 --yes`);
    await expect(etcdctl("get /a --rev 2")).rejects.toThrow("compacted");
    for (const verb of ["defrag", "recover-space"]) await quorate(`${verb} ${endpoints} --yes`);
  });

  test("the verbs work with a file", async () => {
    await etcdctl("snapshot save /srv/bare/s.db; chmod a+r /srv/bare/s.db");
    expect(await quorate("du --snapshot s.db")).toContain("/a");
    expect(await quorate("keys get --snapshot s.db /a")).toContain("kept");
    await quorate("backup verify --snapshot s.db");
    await etcdctl("del /a");
    await quorate(`keys restore --snapshot s.db --prefix /a ${endpoints} --yes`);
    expect(await etcdctl("get /a")).toBe("/a\nkept\n");
    await quorate("restore --snapshot s.db --to-dir new --initial-cluster a=http://a.example:2380");
    expect(await host.must("find /srv/bare/new -name db")).toContain("member/snap/db");
  });

  test("`serve` observes an endpoint, and a second one stands by", async () => {
    await quorate(`init ${endpoints}`);
    for (const log of ["first", "second"]) {
      await host.must(`${bare("serve --listen 9380")} >/tmp/${log} 2>&1 </dev/null &`);
      await eventually(() => host.must(`cat /tmp/${log}`)).toContain(log === "first" ? ": healthy" : "standing by");
    }
    expect(await get(9380, "/metrics")).toMatch(/^quorate_\w+\{cluster=/m);
  });

  test("members on this machine are refused", async () => {
    await writeFile(
      join(host.root, "srv/bare/local.yaml"),
      "name: l\nhosts: local\nmembers: { a: {}, b: {}, c: {} }\n",
    );
    expect(said(await host.exec(bare("up --yes --file local.yaml")))).toMatch(/E_NEEDS_LINUX[^]*needs \/proc/);
  });
});

describe("libraries that are loaded late", () => {
  test("send a webhook", async () => {
    const receiver = await startReceiver();
    const cwd = join(lab.folder, "webhook");
    await mkdir(cwd);
    await writeFile(join(cwd, "cluster.yaml"), "name: [");
    const config = `listen: ${(await freePorts(1))[0]}\npace: { api: 200ms }
notify: { after: 100ms, webhooks: ["${receiver.url}"] }\n`;
    await writeFile(join(cwd, "serve.yaml"), config);
    const child = spawn(executable, ["serve"], { cwd, env: {}, stdio: ["ignore", "ignore", "inherit"] });
    onTestFinished(() => {
      child.kill("SIGKILL");
      receiver.close();
    });
    await eventually(() => receiver.about("file-invalid")).toEqual(["firing"]);
  });

  test("list a vault in S3", async () => {
    const store = await MockS3.start();
    onTestFinished(() => store.stop());
    const env = { ...mockEnvironment, HOME: lab.folder };
    const { stdout } = await promisify(execFile)(executable, ["backups", "--vault", store.url("v"), "--json"], {
      cwd: lab.folder,
      env,
    }).catch((error: { stdout: string }) => error);
    expect(JSON.parse(stdout)).toMatchObject({ backups: [], problems: [] });
    expect(store.requests["ListObjectsV2"]).toBeGreaterThan(0);
  });
});
