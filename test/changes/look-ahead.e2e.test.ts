/** Data that prevents etcd 3.6 from starting is found in real data of 3.5, before any member is upgraded. */
import { rmSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { afterAll, afterEach, describe, expect, it } from "vitest";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { differences } from "../../src/engine/steps/compare-members.ts";
import { said } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { onVersion } from "../support/matrix.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { RealMember } from "../support/real-member.ts";
import { until } from "../support/until.ts";
import { ChangingSite } from "./site.ts";

const new35 = "3.5.35";
const new36 = "3.6.16";
const members = ["m0", "m1", "m2"];
const timeoutMs = 600_000;

describe("keys of the v2 API", { timeout: timeoutMs }, () => {
  let site: ChangingSite;
  afterEach(() => site?.leave());

  /** @returns the status of the answer */
  async function v2(method: "PUT" | "DELETE", url = site.urls()[0]): Promise<number | undefined> {
    const identity = await site.identity();
    const [ca, cert, key] = [identity.ca, identity.cert, identity.key].map(String);
    return new Promise((resolve, reject) => {
      const options = {
        method,
        ca: ca ?? "",
        cert: cert ?? "",
        key: key ?? "",
        headers: { "content-type": "application/x-www-form-urlencoded" },
      };
      const asked = request(`${url}/v2/keys/old`, options, (answer) => resolve(answer.resume().statusCode));
      asked.on("error", reject).end(method === "PUT" ? "value=1" : "");
    });
  }
  const versions = (): Promise<string[]> =>
    Promise.all(
      site.urls().map((url) => site.withClient(async (client) => (await client.maintenance.status()).version, url)),
    );

  it.each(onVersion(new35, ["3.5.30", new35]))(
    "prevent the upgrade from %s to 3.6 until they are deleted, and cannot be written during it",
    async (version) => {
      site = await ChangingSite.of([version, new36], {
        ...{ version, members, settings: { "enable-v2": "true" } },
        accept: version === new35 ? [] : ["gate-3.6"],
      });
      await site.up();
      await site.put("new/1");
      expect(await v2("PUT")).toBe(201);
      site.write({ version: new36, settings: {} });
      const refused = await site.quorate("up", "--yes");
      expect(refused.code, said(refused)).toBe(1);
      expect(said(refused)).toMatch(/E_V2_CONTENT[^]*on the data of m[012] in [^]*detected custom content in v2store/);
      expect(await versions()).toEqual([version, version, version]);
      site.write({ version, settings: { "enable-v2": "true" } });
      await site.up();
      expect(await v2("DELETE")).toBe(200);

      site.write({ version: new36, settings: {} });
      let ended = false;
      const upgrade = site.quorate("up", "--yes").finally(() => (ended = true));
      const answers: (number | undefined)[] = [];
      const runs = (name: string, release: string): boolean =>
        site.argumentsOf(name)?.[0]?.includes(`etcd-v${release}/`) === true;
      while (!ended) {
        const old = members.findIndex((name) => runs(name, version));
        if (old >= 0 && members.some((name) => runs(name, new36)))
          answers.push(await v2("PUT", site.urls()[old]).catch(() => undefined));
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
      const { code, stdout, stderr } = await upgrade;
      expect(code, `${stdout}${stderr}`).toBe(0);
      expect(answers).toContain(404);
      expect(answers).not.toContain(201);
      expect(await versions()).toEqual([new36, new36, new36]);
    },
  );
});

describe("members that are marked as removed in the v3 store", { timeout: timeoutMs }, () => {
  const cluster = openCluster({ tls: async () => undefined });
  const now: RealMember[] = [];
  let old: RealEtcd;
  afterAll(async () => {
    await cluster.close();
    await Promise.all(now.map((member) => member.kill()));
    await old?.remove();
  });

  const succeeds = (act: () => Promise<unknown>): Promise<boolean> =>
    act().then(
      () => true,
      () => false,
    );
  const serves = (url: string): Promise<void> =>
    until(() => succeeds(() => cluster.member(url).proveQuorum(1_000)), 60_000);

  /** Starts a member with etcd 3.5.30 on the data of etcd 3.4, or without data. */
  function started({ name, dataDir, peerUrl, clientUrl, logFile }: RealMember, state: "new" | "existing"): RealMember {
    const initial = old.members.map((member) => `${member.name}=${member.peerUrl}`).join(",");
    const urls = [`--listen-peer-urls=${peerUrl}`, `--listen-client-urls=${clientUrl}`];
    const reported = [`--initial-advertise-peer-urls=${peerUrl}`, `--advertise-client-urls=${clientUrl}`];
    const first = [`--initial-cluster=${initial}`, `--initial-cluster-state=${state}`];
    const args = [`--name=${name}`, `--data-dir=${dataDir}`, ...urls, ...reported, ...first];
    const binary = join(etcdFolder("3.5.30"), "etcd");
    const member = new RealMember({ name, dataDir, peerUrl, clientUrl, logFile, binary, args, env: {} });
    member.start();
    return member;
  }

  /** Differences between the v3 store of each member and the member list. */
  const found = (): Promise<string[][]> =>
    Promise.all(
      now.map(async ({ clientUrl }) => {
        const member = cluster.member(clientUrl);
        const { members: listed } = await member.memberList(5_000, true);
        expect(listed).toHaveLength(3);
        return differences(listed, await member.storedMembers());
      }),
    );

  /** The test upgrades the members itself, because quorate refuses this upgrade for a cluster without writes. */
  it("are found on 3.5, where etcd does not report them", async () => {
    old = await realEtcd({ version: "3.4.23", size: 3, tls: false });
    for (const member of old.members) {
      await member.stop();
      now.push(started(member, "new"));
      await serves(member.clientUrl);
    }
    const differ = await found();
    console.log(differ.map((one, index) => `m${index + 1}: ${one.join("; ") || "nothing"}`).join("\n"));
    expect(differ.flat().join("\n")).toMatch(/\(m[123]\): a member, but recorded as removed in the v3 store/);
  });

  it("are repaired by removing and adding each member, as the error message suggests", async () => {
    for (const [index, member] of now.entries()) {
      const other = cluster.member(now[(index + 1) % 3]?.clientUrl ?? "");
      const { members: listed } = await other.memberList(5_000, true);
      const id = listed.find(({ name }) => name === member.name)?.id ?? expect.fail(`${member.name} is not listed`);
      await until(() => succeeds(() => other.removeMember(id, 5_000)), 60_000);
      await member.kill();
      rmSync(member.dataDir, { recursive: true });
      await until(() => succeeds(() => other.addLearner(member.peerUrl, 5_000)), 60_000);
      now[index] = started(member, "existing");
      await until(async () => {
        const entry = (await other.memberList(5_000, true)).members.find(({ name }) => name === member.name);
        return entry !== undefined && (await succeeds(() => other.promoteMember(entry.id, 5_000)));
      }, 60_000);
      await serves(member.clientUrl);
    }
    await until(async () => (await found()).flat().length === 0, 60_000);
  });
});
