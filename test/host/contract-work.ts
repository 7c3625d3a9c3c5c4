/** The part of the host contract about the service, the lock and round trips. */
import { expect, it } from "vitest";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { holder, toolsFor, type Trial } from "./trial.ts";

export function workContract(current: () => Trial): void {
  const { at, put, folder, observe, failure } = toolsFor(current);

  it("installs, starts, observes and stops the service", async () => {
    const { unit, unitPath } = current().service;
    const unitFile: HostAction = {
      ...(put("unused", current().unitText, current().unitMode) as Extract<HostAction, { do: "put-file" }>),
      path: unitPath,
    };
    expect((await observe()).service).toMatchObject({ installed: false, state: "stopped", pid: undefined });
    await current().host.act([folder("state"), unitFile, { do: "reload-units" }, { do: "enable", unit }]);
    expect((await observe()).service).toMatchObject({
      installed: true,
      enabled: true,
      needsReload: false,
      state: "stopped",
    });
    await current().host.act([{ do: "start", unit }]);
    await current().host.act([{ do: "start", unit }]);
    await expect.poll(async () => (await observe()).service.config, { timeout: 10_000 }).toBe("c0ffee");
    const running = (await observe()).service;
    expect(running).toMatchObject({ state: "running", restarts: 0 });
    expect(running.pid).toBeGreaterThan(1);
    await current().host.act([{ do: "stop", unit, graceSeconds: 10 }]);
    await current().host.act([{ do: "stop", unit, graceSeconds: 10 }]);
    expect((await observe()).service).toMatchObject({ state: "stopped", pid: undefined });
    await current().host.act([
      { do: "disable", unit },
      { do: "disable", unit },
      { do: "remove", path: unitPath },
      { do: "reload-units" },
    ]);
    expect((await observe()).service.installed).toBe(false);
  });

  it("gives the lock to one holder at a time, and reports the holder", async () => {
    expect(await current().host.lock(holder("ann"))).toBeUndefined();
    expect(await current().rival.lock(holder("bob"))).toEqual(holder("ann"));
    expect((await observe()).lock).toEqual(holder("ann"));
    await current().host.unlock();
    expect((await observe()).lock).toBeUndefined();
    expect(await current().rival.lock(holder("bob"))).toBeUndefined();
    expect(await current().host.lock(holder("ann"))).toEqual(holder("bob"));
  });

  it("gives the lock to exactly one of two concurrent requests", async () => {
    for (let round = 0; round < 10; round += 1) {
      const answers = await Promise.all([current().host.lock(holder("ann")), current().rival.lock(holder("bob"))]);
      expect(answers.filter((answer) => answer === undefined)).toHaveLength(1);
      await Promise.all([current().host.unlock(), current().rival.unlock()]);
    }
  });

  it("releases the lock when its holder's connection ends", async () => {
    expect(await current().rival.lock(holder("bob"))).toBeUndefined();
    await current().rival.close();
    await expect.poll(() => current().host.lock(holder("ann")), { timeout: 10_000 }).toBeUndefined();
  });

  it("takes over the lock on request; the former holder cannot change anything afterwards", async () => {
    expect(await current().rival.lock(holder("bob"))).toBeUndefined();
    expect(await current().host.lock(holder("ann"), true)).toBeUndefined();
    const error = await failure(
      current()
        .rival.act([put("late", "1")])
        .then(() => current().rival.act([put("late", "1")])),
    );
    expect(["E_HOST_LOST", "E_LOCK_LOST"]).toContain(error.code);
    expect((await failure(current().rival.act([put("late", "1")]))).code).toBe("E_LOCK_LOST");
    expect((await observe({ texts: [at("late")] })).texts).toEqual({});
  });

  it("does not take over the lock from another connection of the same run", async () => {
    expect(await current().rival.lock(holder("bob"))).toBeUndefined();
    expect(await current().host.lock(holder("bob"), true)).toEqual(holder("bob"));
    await current().rival.act([folder("kept")]);
    await current().rival.unlock();
  });

  it("counts concurrent requests as one round trip", async () => {
    await observe();
    const before = current().host.roundTrips;
    await Promise.all([current().host.act([put("a", "1"), put("b", "2")]), observe({ texts: [at("b")] })]);
    expect(current().host.roundTrips - before).toBe(1);
  });

  it("observes the result of an action that was sent just before", async () => {
    const [, observed] = await Promise.all([current().host.act([put("a", "1")]), observe({ texts: [at("a")] })]);
    expect(observed.texts[at("a")]).toBe("1");
  });
}
