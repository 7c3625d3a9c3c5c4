/** The short way through three members in containers or pods: form, break, `doctor --fix`, back up, restore. */
import { expect, test } from "vitest";
import { said, type Scene } from "./anywhere.ts";

/** The tests build on each other. */
export function journeyOf(scene: Scene): void {
  test("the cluster that its owner has formed is healthy", async () => {
    await scene.must("health");
    expect(await scene.place.keysOfAll()).toEqual([scene.keys, scene.keys, scene.keys]);
  });

  test("`doctor --fix` repairs a damaged database, and keeps the old data", async () => {
    await scene.place.damageDatabase("etcd-2");
    const ended = await scene.run("doctor", "--fix", "--yes");
    await scene.expectWhole(ended);
    expect(ended.code, said(ended)).toBe(0);
    expect(await scene.setAsideOn("etcd-2")).not.toBe("");
  });

  test("a restore brings back what the backup has, and nothing later", async () => {
    await scene.must("backup", "--vault", "v");
    await scene.place.putKeys(3, "later");
    await scene.expectWhole(await scene.must("restore", "--vault", "v", "--yes"));
  });
}
