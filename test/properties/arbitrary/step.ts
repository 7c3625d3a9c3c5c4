import type { NoteRecovery } from "../../../src/engine/steps/note-recovery.ts";
import * as fc from "fast-check";
import { plannedClusterId } from "../../../src/engine/observe/facts-of.ts";
import { currentLink, releasePath, trustPaths, trustRoot } from "../../../src/engine/observe/question.ts";
import { desiredOf, stateOwnerOf } from "../../../src/engine/plan/desired.ts";
import { everyone, type MemberSpec, type Spec } from "../../../src/cluster-file/spec.ts";
import { homeOf } from "../../../src/cluster-file/former-members.ts";
import { restoreRecordPath } from "../../../src/engine/observe/restore-record.ts";
import { restoreFolders } from "../../../src/engine/observe/restore-folders.ts";
import { sampleRestore } from "../../fake/fake-restore.ts";
import { kinds, type Step } from "../../../src/engine/steps/kinds.ts";
import { tlsFilesIn } from "../../../src/cluster-file/clients/every-kind.ts";

const kindNames = Object.keys(kinds) as Step["kind"][];

type Make<K extends Step["kind"]> = (
  spec: Spec,
  member: MemberSpec,
) => Omit<Extract<Step, { kind: K }>, "kind" | "member">;

const trustPlace = (spec: Spec, member: MemberSpec): { path: string; owner: string; group: string } => ({
  path: trustRoot(spec, member),
  owner: spec.service.user,
  group: spec.service.group,
});

const directory = "/etc/flannel/etcd";
const clientUpdate = {
  paths: {
    ...tlsFilesIn(directory, "flannel"),
    directory,
    settings: `${directory}/flanneld.env`,
    previous: `${directory}/previous`,
  },
  writesCas: true,
  user: "flannel",
  editsManifest: false,
  probes: [],
};

/** Creates a step of every kind for a member. A new kind is a compile error until it is added here. */
const makers: { readonly [K in Step["kind"]]: Make<K> } = {
  "prepare-host": (spec, member) => {
    const { user, group } = spec.service;
    return { user, newUser: true, group, home: member.paths.data, directories: desired(spec, member).directories };
  },
  "install-release": (spec, member) => {
    const version = spec.etcd.version ?? "";
    return {
      version,
      arch: "amd64",
      path: releasePath(member, version),
      current: currentLink(member),
      ...stateOwnerOf(spec),
    };
  },
  "install-trust": (spec, member) => {
    const { user: owner, group } = spec.service;
    return {
      path: trustRoot(spec, member),
      owner,
      group,
      keysOn: spec.tls?.keysOn ?? "operator",
      algorithm: "ecdsa-p256",
      why: "a law asks for it",
    };
  },
  "put-links": (spec, member) => ({
    changes: [{ path: "/root/local/bin/etcdctl", to: `${releasePath(member, spec.etcd.version ?? "")}/etcdctl` }],
  }),
  "copy-ca": () => ({ path: "/etc/kubernetes/ssl/ca.pem", cas: [] }),
  "trust-cas": (spec, member) => ({ ...trustPlace(spec, member), cas: [], from: [] }),
  "renew-trust": (spec, member) => ({ ...trustPlace(spec, member), why: "a law asks for it" }),
  "put-list": (spec, member) => {
    const { user: owner, group } = spec.service;
    return { path: trustPaths(spec, member).list, owner, group, signer: "desired", why: "a law asks for it" };
  },
  "own-data": (_spec, { paths }) => ({ user: "1001", directories: [{ path: paths.data }], state: paths.state }),
  "prepare-node": () => ({ backup: "0001-20260101T0000Z-7fa3" }),
  "register-node": (_spec, { paths }) => ({ folder: `${paths.state}/new-node` }),
  "update-client": () => clientUpdate,
  "restart-client": () => ({ ...clientUpdate, relieved: [], putsBack: true }),
  "pause-client": () => ({}),
  "resume-client": () => ({}),
  "write-external-etcd": (_spec, { client }) => ({
    server: "https://10.64.3.20:6443",
    from: undefined,
    to: { endpoints: [client.url] },
  }),
  "stop-control-plane": () => ({}),
  "start-control-plane": () => ({ awaitsApiServer: true }),
  "give-back": (_spec, { unit, paths }) => ({ unit, state: paths.state, starts: false }),
  "send-data": (spec, { paths }) => ({
    files: [],
    staged: [`${paths.data}.aside-staged`],
    note: { path: `${paths.state}/staged`, mode: "0644", text: "restore-1", ...stateOwnerOf(spec) },
    ...stateOwnerOf(spec),
  }),
  "prove-trust": () => ({ cas: "", shown: true, listeners: [] }),
  "adopt-ca": () => ({ cas: "" }),
  "forget-ca": () => ({ cas: "" }),
  "install-unit": (spec, member) => ({ unit: member.unit, ...desired(spec, member).unit, ...stateOwnerOf(spec) }),
  "start-member": (spec, member) => {
    const { config, bootstrap } = desired(spec, member);
    return {
      unit: member.unit,
      config,
      version: versionOf(spec),
      bootstrap: { ...bootstrap, ...stateOwnerOf(spec) },
    };
  },
  "mark-member": (spec, member) => ({
    state: member.paths.state,
    clusterId: plannedClusterId(spec),
    ...stateOwnerOf(spec),
  }),
  "add-member": (_, { peer }) => ({ peerUrl: peer.url }),
  "promote-member": (_, { peer }) => ({ peerUrl: peer.url }),
  "remove-member": (_, { peer }) => ({ peerUrl: peer.url }),
  "update-member": (_, { peer }) => ({ from: peer.url, to: peer.url.replace("2380", "3380") }),
  "move-leader": (spec, member) => {
    const newLeader = spec.members.find(({ name }) => name !== member.name) ?? member;
    return { to: newLeader.name, toPeerUrl: newLeader.peer.url };
  },
  "restart-member": (spec, member) => ({
    unit: member.unit,
    config: desired(spec, member).config,
    version: versionOf(spec),
    file: { ...desired(spec, member).unit, ...stateOwnerOf(spec) },
    why: "a law asks for it",
    downtime: false,
  }),
  "kill-member": (spec, member) => ({
    unit: member.unit,
    config: desired(spec, member).config,
    version: versionOf(spec),
    role: "follower",
  }),
  "freeze-member": () => ({ role: "leader", seconds: 5 }),
  "isolate-member": (_spec, { peer: { port } }) => ({
    role: "follower",
    seconds: 7,
    traffic: { dialled: [{ address: "10.0.0.9", port }], accepted: [{ address: undefined, port }], port },
  }),
  "schedule-return": (_spec, { unit, paths: { data } }) => ({
    role: "follower",
    unit,
    moves: [{ path: data, to: `${data}.aside-1` }],
  }),
  "retire-member": (spec, member) => {
    const { unit, data, wal, state } = member.paths;
    return {
      unit: member.unit,
      unitPath: unit,
      moves: [data, ...(wal === undefined ? [] : [wal])].map((path) => ({ path, to: `${path}.removed-1` })),
      trust: trustRoot(spec, member),
      state,
    };
  },
  "compare-members": (spec) => ({ line: "3.6", members: spec.members.map(({ name }) => name) }),
  "check-v2-store": (spec, member) => {
    const { data, state } = member.paths;
    const version = versionOf(spec);
    return { version, etcdutl: `${releasePath(member, version)}/etcdutl`, data, wal: member.paths.walDir, state };
  },
  "forget-member": (_, member) => ({ home: homeOf(member) }),
  "note-restore": (spec, member) => ({
    ...{ path: restoreRecordPath(member), record: { ...sampleRestore(spec), phase: "begun" }, remove: [] },
    ...stateOwnerOf(spec),
  }),
  "exchange-data": (spec, member) => ({
    ...{ path: restoreRecordPath(member), record: { ...sampleRestore(spec), phase: "replaced" }, remove: [] },
    folders: restoreFolders(member, undefined, "1").map((folder) => ({ ...folder, ...stateOwnerOf(spec) })),
    ...{ unit: member.unit, file: { ...desired(spec, member).unit, ...stateOwnerOf(spec) } },
    ...{ state: member.paths.state, mount: "/", hasData: true, ...stateOwnerOf(spec) },
  }),
  "return-data": (spec, member) => ({
    path: restoreRecordPath(member),
    record: { ...sampleRestore(spec), phase: "done", undone: true },
    from: [`${member.paths.data}.aside-1`],
    starts: true,
    ...stateOwnerOf(spec),
  }),
  "try-host": (_, member) => ({
    unit: { unit: "quorate-trial", text: "", path: `${member.paths.state}/trial` },
    folders: [],
    temporary: [],
    trust: [],
    peers: [],
  }),
  "check-restored": (spec) => ({ members: spec.members.map(({ name }) => name), record: sampleRestore(spec) }),
  "save-snapshot": () => ({ label: "before-a-law" }),
  "allow-downgrade": (spec) => ({ line: "3.5", everyone: everyone(spec).map(({ name }) => name) }),
  "cancel-downgrade": () => ({ line: "3.5" }),
  "write-keys": () => ({ source: "a file", prefix: "/a", created: 3, overwritten: 2, deleted: 1, digest: "d" }),
  compact: (spec) => ({ revision: "7", members: spec.members.map(({ name }) => name) }),
  "defragment-member": () => ({ downtime: false, force: false }),
  "disarm-alarm": () => ({ alarm: "NOSPACE", cleared: [] }),
  "put-role": () => ({ role: "app", grants: ["readwrite /app/*"], isNew: true }),
  "put-user": () => ({
    user: "app",
    roles: ["app"],
    comesWith: "password",
    what: "all",
  }),
  "note-recovery": (spec, member) => ({
    ...{ path: `${member.paths.state}/recovery.json`, ...stateOwnerOf(spec) },
    record: {
      ...{ clusterId: plannedClusterId(spec), serial: 1, phase: "begun", survivor: member.name, copy: "aside-1" },
      ...{ removes: ["b"], removedBefore: [], revision: "7", hash: "", bumpTo: "0" },
    },
  }),
  "note-stop": (spec, member) => ({
    ...{ path: `${member.paths.state}/stops.json`, ...stateOwnerOf(spec) },
    ...{ stopped: member.name, hosts: spec.members.map(({ name }) => name), mayRestart: false },
  }),
  "forget-stops": (spec, member) => ({
    ...{ path: `${member.paths.state}/stops.json`, ...stateOwnerOf(spec) },
    stopped: [member.name],
  }),
  "stop-spare-member": (_spec, { unit }) => ({ unit }),
  "disable-member": ({ service }, { unit, paths }) => ({
    unit,
    bootstrap: `${paths.state}/bootstrap.env`,
    supervised: service.kind === "systemd",
  }),
  "copy-data": (spec, { paths }) => ({
    copies: [{ path: paths.data, to: `${paths.data}.aside-staged` }],
    order: {
      version: "3.5.30",
      clusterId: plannedClusterId(spec),
      memberId: "a",
      database: "db",
      snapshot: undefined,
      keep: "9",
      replaysV2: false,
      revision: "7",
      bumpTo: "17",
      term: "12",
      removed: ["b"],
    },
    user: "etcd",
    group: "etcd",
    note: { path: `${paths.state}/restore.staged`, text: "aside-1", mode: "0644", ...stateOwnerOf(spec) },
  }),
  "remove-others": (spec, member) => {
    const { data, state } = member.paths;
    const note = stepOf("note-recovery", spec, member) as NoteRecovery;
    return {
      folder: `${data}/member/wal`,
      ids: ["b"],
      keep: "9",
      last: "2/9",
      exchanges: [
        { path: data, staged: `${data}.aside-staged`, aside: `${data}.aside-1`, owner: "etcd", group: "etcd" },
      ],
      stagedNote: `${state}/restore.staged`,
      note: { ...note, record: { ...note.record, phase: "alone" } },
    };
  },
  "check-survivor": (spec, member) => ({
    ...{ peerUrl: member.peer.url, revision: "7", hash: "" },
    others: spec.members.filter((other) => other !== member).map(({ name }) => name),
  }),
  "bump-revision": () => ({ to: "17" }),
  "compare-data": (spec) => ({ members: spec.members.map(({ name }) => name) }),
  "drop-user": () => ({ user: "app" }),
  "drop-role": () => ({ role: "app" }),
  "enable-auth": () => ({ self: "root" }),
  "disable-auth": () => ({}),
  "stop-member": (_, member) => ({ unit: member.unit }),
  "move-data": (spec, member) => ({
    unit: member.unit,
    file: { ...desired(spec, member).unit, ...stateOwnerOf(spec) },
    hasData: true,
    relocation: {
      from: { data: "/srv/before" },
      to: { data: member.paths.data, walDir: member.paths.walDir },
      kept: [{ path: "/srv/before", to: "/srv/before.aside-1" }],
      directories: desired(spec, member).directories.filter(({ mode }) => mode === "0700"),
    },
  }),
  "move-aside": (_, { paths: { data, wal } }) => ({
    moves: [data, ...(wal === undefined ? [] : [wal])].map((path) => ({ path, to: `${path}.aside-1` })),
  }),
  "remove-files": (spec, member) => {
    const { unit, data, wal, state } = member.paths;
    const version = spec.etcd.version ?? "";
    const paths = [
      unit,
      data,
      ...(wal === undefined ? [] : [wal]),
      trustRoot(spec, member),
      currentLink(member),
      releasePath(member, version),
      state,
    ];
    return { unit: member.unit, paths, data: [data], releases: [version] };
  },
};

const versionOf = (spec: Spec): string => spec.etcd.version ?? "";

const desired = (spec: Spec, member: MemberSpec): ReturnType<typeof desiredOf> =>
  desiredOf(spec, member, spec.etcd.version ?? "", "amd64");

export function stepOf(kind: Step["kind"], spec: Spec, member: MemberSpec): Step {
  return { kind, member: member.name, ...makers[kind](spec, member) } as Step;
}

export const anyStep = (spec: Spec): fc.Arbitrary<Step> =>
  fc
    .tuple(fc.constantFrom(...kindNames), fc.constantFrom(...everyone(spec)))
    .map(([kind, member]) => stepOf(kind, spec, member));
