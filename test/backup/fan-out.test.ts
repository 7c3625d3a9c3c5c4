import { setTimeout as pause } from "node:timers/promises";
import { expect, test } from "vitest";
import { fanOut } from "../../src/data/backup/fan-out.ts";
import type { Vault } from "../../src/adapters/vault/vault.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { folderVault } from "../../src/adapters/vault/folder-vault.ts";
import { guarded } from "../../src/adapters/vault/guarded-vault.ts";
import { storeWith } from "./stores.ts";

test.each([false, true])(
  "a hanging vault holds back the source until it is given up; the source fails: %s",
  async (fails) => {
    const { vault } = await storeWith();
    let [sent, sentWhileHanging] = [0, 0];
    const create: Vault["create"] = async (_name, _content, signal) => {
      signal?.addEventListener("abort", () => (sentWhileHanging = sent));
      return pause(600_000, "created", { signal });
    };
    const [hanging, failures] = [guarded({ ...folderVault(vault.url), create }, 200), new Map<Vault, QuorateError>()];
    function* content(): Generator<Buffer> {
      for (; sent < 1_000; sent += 1) yield Buffer.of(1);
      if (fails) throw new Error("waited too long");
    }
    const outcome = await fanOut([hanging, vault], "a/x", content(), failures).catch(String);
    expect([outcome, await vault.list("a/")]).toMatchObject(
      fails ? ["Error: waited too long", []] : [undefined, [{ size: 1_000 }]],
    );
    expect([...failures.keys()]).toEqual([hanging]);
    expect(sentWhileHanging).toBeLessThan(20);
  },
);
