import { createHash, randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { digestedInThread } from "../../src/data/backup/digest-in-thread.ts";

const mebibyte = 1 << 20;

test.each([[[]], [[0, 1]], [[mebibyte]], [[5, 9 * mebibyte, 0, mebibyte - 5]], [Array(100).fill(65_552)]])(
  "the digest and the bytes are those of the content: %#",
  async (lengths) => {
    const chunks = lengths.map((length) => randomBytes(length));
    let digest;
    const passed = [];
    for await (const chunk of digestedInThread(chunks, (hex) => (digest = hex))) passed.push(chunk);
    expect(Buffer.concat(passed).equals(Buffer.concat(chunks))).toBe(true);
    expect(digest).toBe(createHash("sha256").update(Buffer.concat(chunks)).digest("hex"));
  },
);

test("content that fails has no digest", async () => {
  async function* failing() {
    yield randomBytes(2 * mebibyte);
    throw new Error("cut off");
  }
  const digests: string[] = [];
  const read = async () => {
    for await (const chunk of digestedInThread(failing(), (hex) => digests.push(hex))) void chunk;
  };
  await expect(read()).rejects.toThrow("cut off");
  expect(digests).toEqual([]);
});
