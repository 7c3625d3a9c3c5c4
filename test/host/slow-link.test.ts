/**
 * Counts the bytes that cross between a real shell and this process, with a link that is said to be slow or fast.
 * @module-tag slow
 */
import { execFileSync, spawn } from "node:child_process";
import { createHash, randomBytes } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { lostShell } from "../../src/adapters/host/commands/command-failure.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import type { LinkGauge } from "../../src/adapters/host/link.ts";
import { blockPieces } from "../../src/adapters/host/payload-blocks.ts";
import { ShellHost } from "../../src/adapters/host/shell-host.ts";
import { shellProgram } from "../../src/adapters/host/shell-loop.ts";
import { Shell } from "../../src/adapters/host/shell.ts";
import { streamFile } from "../../src/adapters/host/stream-file.ts";

const nonce = "0123456789abcdef01234567";
const mebibyte = 1 << 20;
/** Hexadecimal digits get a little more than half as long. */
const text = Buffer.from(randomBytes(2.5 * mebibyte).toString("hex"));
const noise = randomBytes(5 * mebibyte);
const sha256 = (bytes: Uint8Array): string => createHash("sha256").update(bytes).digest("hex");

let folder: string;
beforeEach(() => {
  folder = realpathSync(mkdtempSync(join(tmpdir(), "quorate-link-")));
  return () => rmSync(folder, { recursive: true, force: true });
});

/** @param gzip the body of a shell function that takes the place of the host's gzip */
async function connect({ isSlow = true, gzip = "" } = {}) {
  const program = `${gzip === "" ? "" : `gzip() { ${gzip}; }; `}${shellProgram(nonce)}`;
  const child = spawn("sh", ["-c", program], { detached: true, stdio: "pipe" });
  const crossed = { down: 0 };
  child.stdout.on("data", (chunk: Buffer) => (crossed.down += chunk.length));
  const writes = vi.spyOn(child.stdin, "write");
  const link = { isSlow, noteRoundTrip: vi.fn<LinkGauge["noteRoundTrip"]>(), noteTransfer: () => undefined };
  const shell = new Shell(child, { nonce, explain: (end) => lostShell("a", end), links: { up: link, down: link } });
  onTestFinished(() => shell.close());
  await shell.run({ script: ":" });
  const host = new ShellHost("a", () => shell, { state: folder, readIdentity: () => undefined });
  const sent = (): number => writes.mock.calls.reduce((sum, [bytes]) => sum + Buffer.byteLength(bytes as Buffer), 0);
  return { shell, host, link, sent, received: () => crossed.down };
}

function stored(content: Uint8Array): string {
  writeFileSync(join(folder, "source"), content);
  return join(folder, "source");
}

function put(content: Uint8Array): HostAction {
  const group = execFileSync("id", ["-gn"], { encoding: "utf8" }).trim();
  const place = { path: join(folder, "etcd"), mode: "0755", owner: userInfo().username, group };
  return { do: "put-file", ...place, sha256: sha256(content), bytes: async () => content, file: "/nowhere" };
}

const cases = [
  ["text on a slow link", {}, text, 0.56],
  ["noise on a slow link", {}, noise, 1],
  ["text on a fast link", { isSlow: false }, text, 1],
  ["text without gzip", { gzip: "return 127" }, text, 1],
] as const;

it("tells its link of a round trip while the script still runs", async () => {
  const { shell, link } = await connect();
  link.noteRoundTrip.mockClear();
  const running = expect(shell.run({ script: "sleep 600" })).rejects.toMatchObject({ code: "E_HOST_LOST" });
  await expect.poll(() => link.noteRoundTrip.mock.calls.length, { timeout: 20_000 }).toBeGreaterThan(0);
  await shell.kill();
  await running;
});

describe("an upload", () => {
  it.each(cases)("of %s arrives whole, and its progress counts the file", async (_, link, content, share) => {
    const { host, sent } = await connect(link);
    let progress = 0;
    await host.act([put(content)], (bytes) => (progress = bytes));
    expect(sha256(readFileSync(join(folder, "etcd")))).toBe(sha256(content));
    expect(progress).toBe(content.length);
    expect(sent() / content.length).toBeCloseTo(share, 1);
  });

  it("leaves the next frames intact when it is unread or skipped", async () => {
    const { shell } = await connect();
    const payload = async () => ({ file: stored(text), length: text.length });
    const answers = await Promise.all([
      ...shell.chain([
        { script: "exit 4", payload },
        { script: "cat", payload },
      ]),
      shell.run({ script: "sha256sum", payload }),
    ]);
    expect(answers.map(({ status }) => status)).toEqual([4, undefined, 0]);
    expect(answers[2]?.stdout.toString()).toBe(`${sha256(text)}  -\n`);
  });

  it("is compressed once for hosts that get it at the same time", async () => {
    const uploads = [1, 2, 3].map(() => blockPieces(Buffer.from(text), { isSlow: true }));
    const memory = new Set<ArrayBufferLike>();
    for (const upload of uploads) await upload.next();
    for (const upload of uploads) memory.add((await upload.next()).value.bytes.buffer);
    for (const upload of uploads) await upload.return(undefined);
    expect(memory.size).toBe(1);
  });

  it.each([
    ["cut", (whole: Buffer) => whole.subarray(0, -100)],
    ["damaged", (whole: Buffer) => Buffer.from(whole).fill(0, whole.length - 8)],
  ])("with a %s block fails, although its script does not", (_, spoil) => {
    const frame = (id: number, script: string, size: string): string =>
      `${id} ${id} ${script.length + nonce.length + 2} ${size}\n${script}\n#${nonce}`;
    const block = spoil(gzipSync(text.subarray(0, 200_000)));
    const input = Buffer.concat([
      Buffer.from(`${frame(1, "cat >/dev/null", "blocks")}gzip ${block.length}\n`),
      block,
      Buffer.from(`plain 3\nabcend\n${frame(2, "echo next", "0")}`),
    ]);
    const output = execFileSync("sh", ["-c", shellProgram(nonce)], { input, stdio: "pipe", encoding: "utf8" });
    expect(output).toContain(`\n${nonce} 1 81\nnext\n\n${nonce} 2 0\n`);
  });

  it("that is killed in the middle puts no file in place, and the next one does", async () => {
    const { shell, host } = await connect();
    const killed = host.act([put(text)], (bytes) => void (bytes > 3 * mebibyte && shell.kill()));
    await expect(killed).rejects.toMatchObject({ code: "E_HOST_LOST" });
    expect(existsSync(join(folder, "etcd"))).toBe(false);
    await (await connect()).host.act([put(text)]);
    expect(readdirSync(folder)).toContain("etcd");
  });
});

describe("a download", () => {
  it.each(cases)("of %s arrives whole from its offset", async (_, link, content, share) => {
    const { host, received } = await connect(link);
    expect(sha256(await buffer(streamFile(host, stored(content), 1_001)))).toBe(sha256(content.subarray(1_001)));
    expect(received() / content.length).toBeCloseTo(share, 1);
  });

  it("of a log's end is one request, and its zeros do not cross", async () => {
    const { host, received } = await connect();
    const acts = vi.spyOn(host, "act");
    const parts = streamFile(host, stored(Buffer.concat([noise], 16 * mebibyte)), noise.length - 3_000);
    const first = Buffer.from((await parts.next()).value as Uint8Array);
    await parts.return(undefined);
    expect(first.subarray(0, 3_008)).toEqual(Buffer.concat([noise.subarray(-3_000)], 3_008));
    expect(acts).toHaveBeenCalledOnce();
    expect(received()).toBeLessThan(5_000);
  });

  it("has several parts under way, so that a long file takes few round trips", async () => {
    const { host } = await connect();
    await buffer(streamFile(host, stored(text)));
    expect(host.roundTrips).toBeLessThanOrEqual(3);
  });

  it("keeps the script's failure, and skips the rest of its chain", async () => {
    const { shell } = await connect();
    const requests = ["echo why >&2; exit 85", "echo never"].map((script) => ({ script, mostOutputBytes: mebibyte }));
    expect(await Promise.all(shell.chain(requests))).toMatchObject([
      { status: 85, stderr: "why\n" },
      { status: undefined },
    ]);
  });

  it.each([
    ["inflates to more than was asked for", "head -c 9000000 /dev/zero", ""],
    ["is cut", "head -c 900000 /dev/urandom", 'command gzip "$@" | head -c 1000'],
  ])("that %s is refused", async (_, script, gzip) => {
    const { shell } = await connect({ gzip });
    await expect(shell.run({ script, mostOutputBytes: mebibyte })).rejects.toMatchObject({ code: "E_HOST_OUTPUT" });
  });
});
