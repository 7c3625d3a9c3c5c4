/** How an ordinary client chooses endpoints and retries requests. Members are simulated in memory. */
import { afterEach, describe, expect, it } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import type { WorkloadClient } from "../../src/jobs/drill/clients/client.ts";
import { Endpoints } from "../../src/jobs/drill/clients/endpoints.ts";
import { persist } from "../../src/jobs/drill/clients/persist.ts";
import { until } from "../support/until.ts";

interface FakeMember {
  up: boolean;
  closed: boolean;
  /** The entries of the member list. */
  listed: { name: string; clientUrls: string[]; isLearner: boolean }[];
}

const members = new Map<string, FakeMember>();
let endpoints: Endpoints | undefined;
afterEach(async () => {
  members.clear();
  await endpoints?.close();
});

const refused = (): EtcdError => new EtcdError("refused", "connection refused", undefined, undefined, false);

function open(url: string): WorkloadClient {
  const member = members.get(url) ?? { up: true, closed: false, listed: [] };
  members.set(url, member);
  const answer = async <T>(value: T): Promise<T> => {
    if (!member.up) throw refused();
    return value;
  };
  const client = {
    url,
    status: () => answer({}),
    members: () => answer(member.listed),
    close: async () => void (member.closed = true),
  };
  return client as unknown as WorkloadClient;
}

function over(given: () => readonly string[], sync?: number): Endpoints {
  endpoints = new Endpoints({ given, open, sync });
  return endpoints;
}

const taken = (from: Endpoints, times: number): string[] => Array.from({ length: times }, () => from.next().url);
const abc = ["http://a", "http://b", "http://c"];

describe("endpoints", () => {
  it("are used in turn", () => {
    const all = taken(
      over(() => abc),
      6,
    );
    expect(new Set(all.slice(0, 3))).toEqual(new Set(abc));
    expect(all.slice(3)).toEqual(all.slice(0, 3));
  });

  it("that do not answer are skipped until they do", async () => {
    const some = over(() => abc);
    const [a] = [some.next(undefined, 0)];
    const member = members.get(a.url);
    if (member === undefined) throw new Error("the endpoint was never opened");
    member.up = false;
    some.reportError(a, refused());
    expect(taken(some, 8)).not.toContain(a.url);
    member.up = true;
    await until(() => taken(some, 3).includes(a.url));
  });

  it("that answer with an error are still used", () => {
    const some = over(() => abc);
    const first = some.next();
    some.reportError(first, new EtcdError("status", "etcdserver: leader changed", 14));
    expect(taken(some, 3)).toContain(first.url);
  });

  it("can be assigned to a client, which uses another one while its own does not answer", () => {
    const some = over(() => abc);
    expect([0, 1, 2, 3].map((home) => some.next(undefined, home).url)).toEqual([...abc, "http://a"]);
    some.reportError(some.next(undefined, 1), refused());
    expect(some.next(undefined, 1).url).not.toBe("http://b");
  });

  it("follow the member list, without learners and members that never started", async () => {
    const some = over(() => ["http://a"], 5);
    const member = (name: string, url: string, isLearner = false) => ({ name, clientUrls: [url], isLearner });
    some.next();
    const a = members.get("http://a");
    if (a === undefined) throw new Error("the endpoint was never opened");
    a.listed = [member("b", "http://b"), member("c", "http://c", true), member("", "http://d")];
    await until(() => some.next().url === "http://b");
    expect(taken(some, 4)).toEqual(Array.from({ length: 4 }, () => "http://b"));
    expect(a.closed).toBe(true);
  });

  it("include the given URLs when no member of the list answers", async () => {
    let given = ["http://a"];
    const some = over(() => given, 5);
    some.next();
    const a = members.get("http://a");
    if (a !== undefined) a.listed = [{ name: "b", clientUrls: ["http://b"], isLearner: false }];
    await until(() => some.next().url === "http://b");
    const b = members.get("http://b");
    if (b !== undefined) b.up = false;
    given = ["http://z"];
    some.reportError(some.next(), refused());
    expect(taken(some, 2)).toContain("http://z");
  });
});

describe("a request", () => {
  const persistence = { attempt: 20, overall: 200 };
  const clock = (): number => performance.now();

  it("is retried at other endpoints after a failure, and reports the retries", async () => {
    const some = over(() => abc);
    const tried: string[] = [];
    const { answer, via, retries, failure } = await persist(some, persistence, clock, async (client) => {
      tried.push((client as WorkloadClient & { url: string }).url);
      if (tried.length < 3) throw refused();
      return "done";
    });
    expect([answer, failure, via]).toEqual(["done", undefined, tried[2]]);
    expect(new Set(tried).size).toBe(3);
    expect(retries?.map((retry) => [retry.via, retry.why])).toEqual(
      tried.slice(0, 2).map((url) => [url, "connection refused"]),
    );
  });

  it("fails after its timeout", async () => {
    let attempts = 0;
    const never = persist(
      over(() => abc),
      persistence,
      clock,
      async () => {
        attempts += 1;
        throw new EtcdError("status", "etcdserver: no leader", 14);
      },
    );
    expect((await never).failure).toBe("etcdserver: no leader");
    expect(attempts).toBeGreaterThan(1);
  });

  it("is retried when users changed in the meantime", async () => {
    const refusals = ["etcdserver: revision of auth store is old", "etcdserver: user name is empty"];
    const { answer } = await persist(
      over(() => abc),
      persistence,
      clock,
      async () => {
        const why = refusals.pop();
        if (why !== undefined) throw new EtcdError("status", why, 3);
        return "done";
      },
    );
    expect(answer).toBe("done");
  });

  it("fails at once when a retry is useless", async () => {
    let attempts = 0;
    const denied = persist(
      over(() => abc),
      persistence,
      clock,
      async () => {
        attempts += 1;
        throw new EtcdError("status", "etcdserver: permission denied", 7);
      },
    );
    expect((await denied).failure).toBe("etcdserver: permission denied");
    expect(attempts).toBe(1);
  });

  it("gives each attempt its own deadline, and the last one only the time that is left", async () => {
    const deadlines: number[] = [];
    await persist(
      over(() => abc),
      { attempt: 50, overall: 120 },
      () => deadlines.reduce((sum, one) => sum + one, 0),
      async (_, { deadline = 0 }) => {
        deadlines.push(deadline);
        throw new EtcdError("deadline", "no answer");
      },
    );
    expect(deadlines).toEqual([50, 50, 20]);
  });
});
