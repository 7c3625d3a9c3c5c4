/** Fake hosts with files, units and processes that quorate did not create. */
import { EtcdError, type Member, type MemberListing, type MemberStatus } from "../../src/adapters/etcd/cluster.ts";
import type {
  DataFact,
  Host,
  HostQuestion,
  PathStat,
  ProcessFact,
  Reachable,
  UnitFact,
} from "../../src/adapters/host/host.ts";
import type { NodeFact } from "../../src/adapters/host/node.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { World } from "../../src/world/world.ts";

export interface ForeignHost {
  readonly name: string;
  readonly address: string;
  /** Text files, certificates and keys among them, by path. */
  readonly files: Readonly<Record<string, string>>;
  readonly modes?: Readonly<Record<string, string>>;
  readonly units?: Readonly<Record<string, UnitFact>>;
  readonly processes: readonly ProcessFact[];
  readonly version?: string;
  readonly root?: boolean;
  readonly clockSkew?: number;
  readonly machineId?: string;
  /** What its folders hold besides etcd's data. */
  readonly beside?: string[];
  readonly dataOwners?: readonly string[];
  /** Default: the data of its member. */
  readonly data?: DataFact;
  /** Its process runs, and does not answer. */
  readonly hangs?: true;
  readonly isLeaderless?: true;
  /** Its binary does not run. */
  readonly lacksBinary?: true;
  /** How it differs from a node that has only etcd, when it is observed as one. */
  readonly node?: Partial<NodeFact>;
  /** Its member lists only itself, with this ID. */
  readonly foundedAs?: string;
}

export interface ForeignWorld {
  readonly world: World;
  /** Every path whose text was read. */
  readonly readPaths: Set<string>;
}

export const unitFact = (path: string, more: Partial<UnitFact> = {}): UnitFact => ({
  ...{ path, dropIns: [], enabled: true, user: "etcd", group: "", openFiles: 65_536 },
  ...{ memoryMax: undefined, type: "notify", restart: "on-failure", output: "journal" },
  ...more,
});

export const processIn = (
  unit: string | undefined,
  words: readonly string[],
  more: Partial<ProcessFact> = {},
): ProcessFact => ({
  ...{ pid: 811, user: "etcd", executable: words[0] ?? "", arguments: words, environment: {} },
  ...{ controlGroup: `/system.slice/${unit ?? "none"}.service`, unit },
  ...more,
});

const memberId = (index: number): string => `${index + 1}a2b`;

/** @param known every member on the member list; `hosts` can have fewer */
export function foreignWorld(
  hosts: readonly ForeignHost[],
  known: readonly ForeignHost[] = hosts,
  scheme: "http" | "https" = "https",
): ForeignWorld {
  const readPaths = new Set<string>();
  const listing: MemberListing = {
    clusterId: "cafe",
    members: known.map(({ name, address }, index) => ({
      id: memberId(index),
      name,
      peerUrls: [`${scheme}://${address}:2380`],
      clientUrls: [`${scheme}://${address}:2379`],
      isLearner: false,
    })),
  };
  const listingOfOne = (index: number, id: string): MemberListing => ({
    ...listing,
    members: listing.members.slice(index, index + 1).map((entry) => ({ ...entry, id })),
  });
  const member = (url: string): Pick<Member, "status" | "memberList" | "alarms"> => {
    const index = known.findIndex(({ address }) => new URL(url).hostname === address);
    const host = hosts.find((each) => each === known[index]);
    const serve = <T>(answer: T): Promise<T> =>
      host === undefined || host.processes.length === 0 || host.hangs === true
        ? Promise.reject(new EtcdError("refused", { url, reason: "connection refused" }))
        : Promise.resolve(answer);
    return {
      status: () =>
        serve({ ...statusOf(index, host?.version ?? "3.5.30"), ...(host?.isLeaderless && { leaderId: "0" }) }),
      memberList: () => serve(host?.foundedAs === undefined ? listing : listingOfOne(index, host.foundedAs)),
      alarms: () => serve([]),
    };
  };
  const world = {
    host: (name: string): Pick<Host, "name" | "observe" | "act"> => ({
      name,
      // No folder has files: the lab reads real logs.
      act: async () => undefined,
      observe: async (question) => {
        const index = hosts.findIndex(({ address }) => name.split(":")[0] === address);
        const host = hosts[index];
        if (host !== undefined) return answer(host, index, question, readPaths);
        const error = new QuorateError("E_SSH_TIMEOUT", `${name} does not answer`, { where: name });
        return { reach: "unreachable", error };
      },
    }),
    cluster: { member },
    authority: { client: async () => undefined },
    close: async () => undefined,
  };
  return { world: world as unknown as World, readPaths };
}

function statusOf(index: number, version: string): MemberStatus {
  const numbers = { raftTerm: 3n, raftIndex: 812n, raftAppliedIndex: 812n, revision: 700n };
  const sizes = { dbSize: 81_920n, dbSizeInUse: 61_440n, dbSizeQuota: 0n };
  return {
    ...{ clusterId: "cafe", memberId: memberId(index), leaderId: memberId(0), version, isLearner: false, errors: [] },
    ...{ ...numbers, ...sizes, storageVersion: "", downgradeTarget: "", tookMilliseconds: 1 },
  };
}

function answer(host: ForeignHost, index: number, question: HostQuestion, readPaths: Set<string>): Reachable {
  for (const path of question.texts) readPaths.add(path);
  const among = (paths: readonly string[] | undefined): Record<string, string> =>
    Object.fromEntries(
      (paths ?? []).flatMap((path) => (host.files[path] === undefined ? [] : [[path, host.files[path]]])),
    );
  const observation: Partial<Reachable> = {
    reach: "reachable",
    arch: "amd64",
    machineId: host.machineId ?? `machine-${index}`,
    systemd: 252,
    root: host.root ?? true,
    clockSkew: host.clockSkew ?? 3,
    texts: among(question.texts),
    disks: {},
    stats: Object.fromEntries(
      question.stats.filter((path) => exists(host, path)).map((path) => [path, statOf(host, path)]),
    ),
    ...(question.binary !== undefined && host.lacksBinary !== true && { binaryVersion: host.version ?? "3.5.30" }),
    data: host.data ?? {
      kind: "member",
      clusterId: "cafe",
      memberId: memberId(index),
      ...(host.beside && { beside: host.beside }),
    },
    dataOwners: host.dataOwners ?? [],
    processes: host.processes,
    units: host.units ?? {},
    staticPods: among(Object.keys(host.files).filter((path) => path.includes("manifests/"))),
    ...(question.service.kind === "static-pod" && { node: { ...etcdNode, ...host.node } }),
    certificates: Object.fromEntries(
      Object.entries(among(question.certificates)).map(([path, text]) => [path, certificatesOnly(text)]),
    ),
  };
  return observation as Reachable;
}

const etcdNode: NodeFact = {
  manifest: "placed",
  hasKubelet: true,
  dataSince: 1_000,
  markedAt: undefined,
  controlPlane: [],
  manifestCopies: [],
  apiServer: { ready: "no", why: "it does not run" },
};

const certificatesOnly = (text: string): string =>
  (text.match(/-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----\n?/g) ?? []).join("");

/** Every folder exists, except those of k3s and RKE2 on a host without their files. */
const exists = ({ files }: ForeignHost, path: string): boolean =>
  !path.startsWith("/var/lib/rancher/") || Object.keys(files).some((file) => `${file}/`.startsWith(`${path}/`));

const statOf = ({ files, modes }: ForeignHost, path: string): PathStat => ({
  kind: files[path] === undefined ? "dir" : "file",
  mode: modes?.[path] ?? (files[path] === undefined ? "0700" : /PRIVATE/.test(files[path]) ? "0600" : "0644"),
  ...{ owner: "etcd", group: "etcd", size: 1, target: undefined },
});
