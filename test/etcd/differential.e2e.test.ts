/** @module-tag promise/versions */
import { fileURLToPath } from "node:url";
import {
  credentials,
  loadPackageDefinition,
  type ChannelCredentials,
  type Client,
  type ServiceError,
} from "@grpc/grpc-js";
import { loadSync } from "@grpc/proto-loader";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { compare, op, openClient, prefixEnd, type EtcdClient } from "../etcd-client/client.ts";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { testedVersions } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";

type Ask = (request: object, done: (error: ServiceError | null, answer: unknown) => void) => unknown;
type Service = new (address: string, credentials: ChannelCredentials) => Client;

const definition = loadSync("rpc.proto", {
  includeDirs: [fileURLToPath(new URL("../../proto", import.meta.url))],
  longs: String,
  enums: Number,
  bytes: Buffer,
  defaults: true,
  arrays: true,
  oneofs: false,
  keepCase: false,
});
const services = loadPackageDefinition(definition)["etcdserverpb"] as unknown as Record<string, Service>;

/** Converts responses of both clients to one form: numbers as text, bytes as base64, no unset messages or oneofs. */
function normalize(value: unknown): unknown {
  if (typeof value === "bigint" || typeof value === "number") return String(value);
  if (value instanceof Uint8Array) return Buffer.from(value).toString("base64");
  if (Array.isArray(value)) return value.map(normalize);
  if (typeof value !== "object" || value === null) return value;
  const union = value as { $case?: string; value?: unknown };
  if (union.$case !== undefined) return { [union.$case]: normalize(union.value) };
  const entries = Object.entries(value).filter(([, part]) => part !== null && part !== undefined);
  return Object.fromEntries(
    entries.flatMap(([name, part]) => {
      const inner = normalize(part);
      // ts-proto nests a oneof under its name; proto-loader puts its member next to the other fields.
      const flat = name === "response" || name === "targetUnion" || name === "request";
      return flat && typeof inner === "object" ? Object.entries(inner as object) : [[name, inner]];
    }),
  );
}

describe.each(testedVersions)("quorate's transport and grpc-js with etcd %s", (version) => {
  let etcd: RealEtcd;
  let client: EtcdClient;
  let channel: ChannelCredentials;
  const open: Client[] = [];

  beforeAll(async () => {
    // A host name, because grpc-js cannot connect to an IP address on newer Node versions.
    etcd = await realEtcd({ version, host: "localhost" });
    client = openClient(etcd.members[0]?.clientUrl ?? "", { tls: async () => etcd.tls });
    const pem = (text: string | undefined): Buffer => Buffer.from(text ?? "");
    channel = credentials.createSsl(pem(etcd.tls?.ca), pem(etcd.tls?.key), pem(etcd.tls?.cert));
    for (let index = 0; index < 20; index += 1) await client.kv.put(`d/${index}`, Buffer.alloc(index * 50, index));
    await client.lease.grant(600n, 0x7123_4567_89ab_cdefn);
    await client.kv.put("d/leased", "x", { lease: 0x7123_4567_89ab_cdefn });
  });
  afterAll(async () => {
    for (const service of open) service.close();
    await client?.close();
    await etcd?.remove();
  });

  function withGrpcJs(service: string, method: string, request: object): Promise<unknown> {
    const Constructor = services[service];
    if (Constructor === undefined) throw new Error(`no service ${service}`);
    const stub = new Constructor(new URL(client.url).host, channel);
    open.push(stub);
    const ask = (stub as unknown as Record<string, Ask>)[method];
    if (ask === undefined) throw new Error(`no method ${method}`);
    return new Promise((resolve, reject) =>
      ask.call(stub, request, (error, answer) => (error === null ? resolve(answer) : reject(error))),
    );
  }

  const key = Buffer.from("d/");
  const rangeEnd = Buffer.from(prefixEnd("d/"));
  const memberId = async (): Promise<bigint> => (await client.maintenance.status()).header?.memberId ?? 0n;

  it.each<[string, () => Promise<unknown>, () => Promise<unknown>]>([
    ["Range", () => client.kv.range("d/", { rangeEnd }), () => withGrpcJs("KV", "Range", { key, rangeEnd })],
    [
      "Range of keys only, descending",
      () => client.kv.range("d/", { rangeEnd, keysOnly: true, sortOrder: 2 }),
      () => withGrpcJs("KV", "Range", { key, rangeEnd, keysOnly: true, sortOrder: "DESCEND" }),
    ],
    [
      "Txn",
      () => client.kv.txn({ compare: [compare.version("d/1", "=", 1n)], success: [op.range("d/2"), op.range("d/3")] }),
      () =>
        withGrpcJs("KV", "Txn", {
          compare: [{ key: Buffer.from("d/1"), target: "VERSION", result: "EQUAL", version: "1" }],
          success: [{ requestRange: { key: Buffer.from("d/2") } }, { requestRange: { key: Buffer.from("d/3") } }],
        }),
    ],
    ["MemberList", () => client.cluster.list(), () => withGrpcJs("Cluster", "MemberList", { linearizable: true })],
    ["HashKV", () => client.maintenance.hashKv(5n), () => withGrpcJs("Maintenance", "HashKV", { revision: "5" })],
    ["Alarm", () => client.maintenance.alarms(), () => withGrpcJs("Maintenance", "Alarm", { action: "GET" })],
    ["LeaseLeases", () => client.lease.leases(), () => withGrpcJs("Lease", "LeaseLeases", {})],
  ])("return the same response to %s", async (_, ours, others) => {
    expect(normalize(await ours())).toEqual(normalize(await others()));
  });

  it("return the same status, except for values that change", async () => {
    const [ours, others] = [
      normalize(await client.maintenance.status()),
      normalize(await withGrpcJs("Maintenance", "Status", {})),
    ];
    const changing = {
      raftIndex: expect.anything(),
      raftAppliedIndex: expect.anything(),
      dbSize: expect.anything(),
      dbSizeInUse: expect.anything(),
    };
    expect({ ...(ours as object), ...changing }).toEqual(others);
  });

  it("return the same errors", async () => {
    const id = await memberId();
    const pairs: [() => Promise<unknown>, () => Promise<unknown>][] = [
      [() => client.kv.put("", "x"), () => withGrpcJs("KV", "Put", { key: Buffer.alloc(0), value: Buffer.from("x") })],
      [
        () => client.kv.range("d/1", { revision: 1n << 50n }),
        () => withGrpcJs("KV", "Range", { key: Buffer.from("d/1"), revision: String(1n << 50n) }),
      ],
      [() => client.lease.revoke(42n), () => withGrpcJs("Lease", "LeaseRevoke", { ID: "42" })],
      [() => client.cluster.promote(id), () => withGrpcJs("Cluster", "MemberPromote", { ID: String(id) })],
      [() => client.maintenance.moveLeader(42n), () => withGrpcJs("Maintenance", "MoveLeader", { targetID: "42" })],
      [() => client.auth.userGet("nobody"), () => withGrpcJs("Auth", "UserGet", { name: "nobody" })],
    ];
    for (const [ours, others] of pairs) {
      const our: unknown = await ours().catch((error: unknown) => error);
      const other = (await others().catch((error: unknown) => error)) as ServiceError;
      expect(our).toBeInstanceOf(EtcdError);
      expect(our).toMatchObject({ status: other.code, message: other.details });
    }
  });
});
