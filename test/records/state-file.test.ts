/** @module-tag slow */
import { generateX25519Identity, identityToRecipient, Decrypter, armor } from "age-encryption";
import { mkdir, mkdtemp, readdir, readFile, readlink, rm, stat, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { parseBundle } from "../../src/adapters/records/bundle.ts";
import { quorate } from "../cli/memory-terminal.ts";

const clusterFile = `name: etcd
members:
  etcd-host0: 10.64.3.7
  etcd-host1: 10.64.3.8
  etcd-host2: 10.66.3.86
`;

describe("a state file", () => {
  let folder = "";
  let [here, there] = ["", ""];
  let passphrase = "";
  let [identityFile, recipient] = ["", ""];

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-state-"));
    [here, there, passphrase] = [join(folder, "here"), join(folder, "there"), join(folder, "passphrase")];
    await mkdir(there);
    await writeFile(passphrase, "correct horse battery staple\n", { mode: 0o600 });
    const identity = await generateX25519Identity();
    [identityFile, recipient] = [join(folder, "identity"), await identityToRecipient(identity)];
    await writeFile(identityFile, `# comment\n${identity}\n`, { mode: 0o600 });
    const state = join(here, ".quorate", "etcd");
    for (const part of ["pki/client/a1", "runs", "snapshots", "members/etcd-0"])
      await mkdir(join(state, part), { recursive: true });
    await writeFile(join(here, "cluster.yaml"), clusterFile);
    await writeFile(join(state, "formed.json"), '{"clusterId":"1f"}\n', { mode: 0o600 });
    await writeFile(join(state, "pki", "ca.pem"), "certificate\n");
    await writeFile(join(state, "pki", "ca-key.pem"), "the key\n", { mode: 0o600 });
    await writeFile(join(state, "pki", "client", "a1", "root.pem"), "root\n");
    await symlink("a1", join(state, "pki", "client", "live"));
    await writeFile(join(state, "runs", "r.jsonl"), "{}\n");
    await writeFile(join(state, "snapshots", "large.db"), "a database\n");
    await writeFile(join(state, "members", "etcd-0", "data"), "data\n");
    await writeFile(join(state, ".formed.json.0123456789ab"), "left by a killed run\n");
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));

  const byPassphrase = (): string[] => ["--passphrase-file", passphrase];
  const exportTo = (file: string, how = ["--recipient", recipient]) =>
    quorate(["state", "export", file, ...how], { cwd: here });
  const importFrom = (file: string, how = ["--identity", identityFile]) =>
    quorate(["state", "import", file, ...how], { cwd: there });

  it("transfers the records and the cluster file to another machine", async () => {
    const exported = await exportTo("out.age", byPassphrase());
    expect(exported).toMatchObject({ code: 0, err: "" });
    expect((await stat(join(here, "out.age"))).mode & 0o777).toBe(0o600);
    const imported = await importFrom(join(here, "out.age"), byPassphrase());
    expect(imported).toMatchObject({ code: 0, err: "" });
    const state = join(there, ".quorate", "etcd");
    expect(await readFile(join(there, "cluster.yaml"), "utf8")).toBe(clusterFile);
    expect((await readdir(state)).sort()).toEqual(["formed.json", "pki", "runs"]);
    expect(await readFile(join(state, "pki", "ca-key.pem"), "utf8")).toBe("the key\n");
    expect((await stat(join(state, "pki", "ca-key.pem"))).mode & 0o777).toBe(0o600);
    expect(await readlink(join(state, "pki", "client", "live"))).toBe("a1");
    expect(await readdir(join(there, ".quorate"))).toEqual([".gitignore", "etcd"]);
  });

  it("omits the CA's key on request, with a warning at the import", async () => {
    await exportTo("out.age", ["--without-ca-key", "--recipient", recipient]);
    const imported = await importFrom(join(here, "out.age"));
    expect(imported.err).toContain("without the CA's key");
    expect(await readdir(join(there, ".quorate", "etcd", "pki"))).toEqual(["ca.pem", "client"]);
  });

  it("is imported where the files that its cluster file names are missing, and names them", async () => {
    await mkdir(join(here, "etcd-release"));
    await writeFile(join(here, "id_ed25519"), "a key\n", { mode: 0o600 });
    const text = `${clusterFile}release: { from: ./etcd-release }\nssh: { identity: ./id_ed25519 }\n`;
    await writeFile(join(here, "cluster.yaml"), text);
    expect(await exportTo("out.age")).toMatchObject({ code: 0 });
    const imported = await importFrom(join(here, "out.age"));
    expect(imported.code, imported.err).toBe(0);
    expect(await readFile(join(there, "cluster.yaml"), "utf8")).toBe(text);
    expect(await readFile(join(there, ".quorate", "etcd", "pki", "ca.pem"), "utf8")).toBe("certificate\n");
    expect(imported.err).toContain(join(there, "etcd-release"));
    expect(imported.err).toContain(join(there, "id_ed25519"));
    expect(imported.out).toContain("Copy what is missing");
  });

  it("is a regular age file", async () => {
    const { out } = await exportTo("-");
    const decrypter = new Decrypter();
    decrypter.addIdentity((await readFile(identityFile, "utf8")).split("\n")[1] ?? "");
    const bundle = parseBundle(await decrypter.decrypt(armor.decode(out), "text"), "it");
    expect(bundle).toMatchObject({ format: "quorate-state-1", cluster: "etcd", clusterFile, hasCaKey: true });
    expect(out).not.toContain("the key");
  });

  it("is not imported with a wrong passphrase", async () => {
    await exportTo("out.age", byPassphrase());
    await writeFile(passphrase, "another\n");
    const imported = await importFrom(join(here, "out.age"), byPassphrase());
    expect(imported.code).toBe(1);
    expect(imported.err).toContain("E_STATE_SEALED");
    expect(await readdir(there)).toEqual([]);
  });

  it("does not replace existing records, but moves them aside with --replace", async () => {
    await exportTo("out.age");
    await importFrom(join(here, "out.age"));
    await writeFile(join(there, ".quorate", "etcd", "formed.json"), "of here\n");
    const refused = await importFrom(join(here, "out.age"));
    expect(refused.err).toContain("E_STATE_EXISTS");
    expect(await readFile(join(there, ".quorate", "etcd", "formed.json"), "utf8")).toBe("of here\n");
    const replaced = await importFrom(join(here, "out.age"), ["--replace", "--identity", identityFile]);
    expect(replaced.code).toBe(0);
    const [aside] = (await readdir(join(there, ".quorate"))).filter((name) => name.startsWith("etcd.replaced-"));
    expect(await readFile(join(there, ".quorate", aside ?? "", "formed.json"), "utf8")).toBe("of here\n");
    expect(await readFile(join(there, ".quorate", "etcd", "formed.json"), "utf8")).toContain("1f");
  });

  it("is refused, also with --replace, when members on this machine keep their data next to the records", async () => {
    await exportTo("out.age");
    const imported = await quorate(["state", "import", "out.age", "--replace", "--identity", identityFile], {
      cwd: here,
    });
    expect(imported.err).toContain("keep their data");
    expect(await readFile(join(here, ".quorate", "etcd", "members", "etcd-0", "data"), "utf8")).toBe("data\n");
  });

  it("does not replace a different cluster file, and reports the difference", async () => {
    await exportTo("out.age");
    await writeFile(join(there, "cluster.yaml"), `${clusterFile}# mine\n`);
    const imported = await importFrom(join(here, "out.age"));
    expect(imported.err).toContain("differs from the exported one");
    expect(await readFile(join(there, "cluster.yaml"), "utf8")).toContain("# mine");
  });

  it("is refused when it belongs to another cluster", async () => {
    await exportTo("out.age");
    await writeFile(join(there, "cluster.yaml"), clusterFile.replace("name: etcd", "name: other"));
    const imported = await importFrom(join(here, "out.age"));
    expect(imported.err).toMatch(/a\s+different\s+cluster/);
    expect(await readdir(there)).toEqual(["cluster.yaml"]);
  });

  it("cannot be exported without records", async () => {
    await writeFile(join(there, "cluster.yaml"), clusterFile);
    const exported = await quorate(["state", "export", "--recipient", recipient], { cwd: there });
    expect(exported.err).toContain("E_STATE_ABSENT");
  });
});

const problem = (found: string): unknown =>
  expect.objectContaining({
    code: "E_STATE_FILE",
    details: expect.objectContaining({ found: expect.stringContaining(found) }),
  });

describe("the content of a state file", () => {
  const content = (entry: object): string =>
    JSON.stringify({
      ...{ format: "quorate-state-1", cluster: "etcd", exportedAt: "", exportedBy: "", clusterFile: "" },
      ...{ hasCaKey: false, entries: [entry] },
    });

  it.each(["../outside", "/etc/passwd", "a/../../b", "..", "", "./a"])("is refused with the path %j", (path) => {
    expect(() => parseBundle(content({ path, base64: "" }), "it")).toThrow(problem("is outside the state directory"));
  });

  it.each(["../outside", "/etc", "..", "a/b"])("is refused with a link to %j", (link) => {
    expect(() => parseBundle(content({ path: "pki/live", link }), "it")).toThrow(problem("leads out of its directory"));
  });

  it("is refused in an unknown format", () => {
    expect(() => parseBundle(content({ path: "a", base64: "" }).replace("state-1", "state-2"), "it")).toThrow(
      problem("expected"),
    );
  });
});
