/** The units, environment files and scripts of a layout, as their owner has written them. */
import { flannelsOwnPrefix, type ClientLayout, type Form, type Layout, type Program } from "./layout.ts";

/** Texts by their paths on a host. */
export type Files = Readonly<Record<string, string>>;

export interface Definition {
  readonly files: Files;
  /** The unit or the drop-in with the `ExecStart=` that counts. */
  readonly startFile: string;
}

type Flag = readonly [name: string, value: string];

interface Start {
  readonly program: Program;
  readonly client: ClientLayout;
  readonly etcdFlags: readonly Flag[];
  readonly otherWords: readonly string[];
}

/** The lines of [Service] that start the program, and the files that they need. */
interface Service {
  readonly lines: readonly string[];
  readonly dropIn?: readonly string[];
  readonly files?: Files;
}

export const apiServerDirectory = "/etc/kubernetes/ssl";
export const certificateDirectory: Readonly<Record<Program, string>> = {
  "kube-apiserver": "/etc/kubernetes/ssl",
  flanneld: "/etc/flanneld/ssl",
};
const deliveredFile: Readonly<Record<Program, string>> = {
  "kube-apiserver": "/etc/kubernetes/etcd/kube-apiserver.env",
  flanneld: "/etc/flannel/etcd/flanneld.env",
};

const text = (...lines: readonly (string | false)[]): string =>
  `${lines.filter((line) => line !== false).join("\n")}\n`;
const continued = (words: readonly string[]): string => words.join(" \\\n  ");
const pathOf = ({ program }: Start): string => `/usr/local/bin/${program}`;
const variableOf = (flag: string): string => flag.toUpperCase().replaceAll("-", "_");
const familyOf = ({ program }: Start): string => (program === "flanneld" ? "FLANNEL" : "KUBE");

const written = ({ program, client }: Start, [name, value]: Flag): string =>
  `${program === "flanneld" ? "-" : "--"}${name}${client.separator}${value}`;

const etcdWords = (start: Start): string[] => start.etcdFlags.map((flag) => written(start, flag));
const allWords = (start: Start): string[] => [...start.otherWords, ...etcdWords(start)];

/** Each etcd flag takes its value from a variable. */
const wordsWithVariables = (start: Start, prefix: string): string[] => [
  ...start.otherWords,
  ...start.etcdFlags.map(([name]) => written(start, [name, `\${${prefix}${variableOf(name)}}`])),
];

const assignments = ({ etcdFlags }: Start, prefix: string, quote = ""): string[] =>
  etcdFlags.map(([name, value]) => `${prefix}${variableOf(name)}=${quote}${value}${quote}`);

const execStart = (start: Start, words: readonly string[]): string =>
  `ExecStart=${continued([pathOf(start), ...words])}`;

const services: Readonly<Record<Form, (start: Start) => Service>> = {
  "exec-start": (start) => ({ lines: [execStart(start, allWords(start))] }),
  "drop-in": (start) => ({
    lines: [`ExecStart=${pathOf(start)}`],
    dropIn: ["ExecStart=", execStart(start, allWords(start))],
  }),
  "one-variable"(start) {
    const name = start.program === "flanneld" ? "FLANNEL_OPTIONS" : "KUBE_APISERVER_OPTS";
    const file = `/opt/kubernetes/cfg/${start.program}`;
    return {
      lines: [`EnvironmentFile=-${file}`, `ExecStart=${pathOf(start)} $${name}`],
      files: { [file]: text(`${name}="${continued([...etcdWords(start), ...start.otherWords])}"`) },
    };
  },
  "small-variables"(start) {
    const file = `/etc/kubernetes/${start.program}`;
    const nameOf = (flag: string): string => `${familyOf(start)}_${variableOf(flag)}`;
    // systemd makes one word of ${NAME}, and splits $NAME.
    const hasBraces = start.client.separator === "=" && start.client.type === "notify";
    const uses = start.etcdFlags.map(([name]) => (hasBraces ? `\${${nameOf(name)}}` : `$${nameOf(name)}`));
    const settings = start.etcdFlags.flatMap((flag) => [
      `# --${flag[0]}=: see the manual`,
      `${nameOf(flag[0])}="${written(start, flag)}"`,
    ]);
    return {
      lines: [`EnvironmentFile=-${file}`, execStart(start, ["$OTHER_ARGS", ...uses])],
      files: { [file]: text(...settings, `OTHER_ARGS="${start.otherWords.join(" ")}"`) },
    };
  },
  environment: (start) => ({
    lines: [
      ...assignments(start, "").map((assignment) => `Environment=${assignment}`),
      execStart(start, wordsWithVariables(start, "")),
    ],
  }),
  script(start) {
    const script = `/opt/bin/start-${start.program}.sh`;
    // Only the main process may tell systemd that it is ready.
    const command = start.client.type === "notify" ? `exec ${pathOf(start)}` : pathOf(start);
    return {
      lines: [`ExecStart=${script}`],
      files: { [script]: text("#!/bin/sh", "set -e", continued([command, ...allWords(start)])) },
    };
  },
  "sysconfig-script"(start) {
    const [script, file] = [`/usr/bin/${start.program}-start`, `/etc/sysconfig/${start.program}`];
    const prefix = `${familyOf(start)}_`;
    const command = continued([`exec ${pathOf(start)}`, ...wordsWithVariables(start, prefix), '"$@"']);
    return {
      lines: [`EnvironmentFile=${file}`, `ExecStart=${script} $${prefix}OPTIONS`],
      files: { [script]: text("#!/bin/sh", command), [file]: text(...assignments(start, prefix, '"')) },
    };
  },
  shell: (start) => ({ lines: [`ExecStart=/bin/sh -c '${continued([`exec ${pathOf(start)}`, ...allWords(start)])}'`] }),
  delivered: (start) => ({
    lines: [
      `EnvironmentFile=${deliveredFile[start.program]}`,
      execStart(start, [...start.otherWords, ...(start.program === "flanneld" ? [] : ["$KUBE_ETCD_ARGS"])]),
    ],
  }),
  "own-variables": (start) => ({
    lines: ["EnvironmentFile=/etc/flannel/options.env", execStart(start, start.otherWords)],
    files: { "/etc/flannel/options.env": text(...assignments(start, "FLANNELD_")) },
  }),
  "own-variables-drop-in": (start) => ({
    lines: [execStart(start, start.otherWords)],
    dropIn: assignments(start, "FLANNELD_").map((assignment) => `Environment="${assignment}"`),
  }),
};

function definitionOf(start: Start, more: { unit?: string; install?: string } = {}): Definition {
  const { program, client } = start;
  const { lines, dropIn, files } = services[client.form](start);
  const unitFile = `${dropIn === undefined ? "/etc" : "/usr/lib"}/systemd/system/${program}.service`;
  const dropInFile = `/etc/systemd/system/${program}.service.d/10-etcd.conf`;
  const unit = text(
    "[Unit]",
    `Description=${program}`,
    client.onEtcd !== "none" && "After=network.target etcd.service",
    client.onEtcd !== "none" && client.onEtcd !== "After" && `${client.onEtcd}=etcd.service`,
    more.unit ?? false,
    "",
    "[Service]",
    `Type=${client.type}`,
    client.user !== "root" && `User=${client.user}`,
    ...lines,
    client.restart !== "no" && "Restart=on-failure",
    client.restart === "slow" && "RestartSec=5",
    // An API server may take a minute to end, which would only make the draws slow.
    "TimeoutStopSec=3",
    "",
    "[Install]",
    "WantedBy=multi-user.target",
    more.install ?? false,
  );
  return {
    files: { [unitFile]: unit, ...(dropIn && { [dropInFile]: text("[Service]", ...dropIn) }), ...files },
    startFile: dropIn?.includes("ExecStart=") === true ? dropInFile : unitFile,
  };
}

const certificateFlags = (program: Program): Flag[] => [
  ["etcd-cafile", `${certificateDirectory[program]}/ca.pem`],
  ["etcd-certfile", `${certificateDirectory[program]}/etcd-client.pem`],
  ["etcd-keyfile", `${certificateDirectory[program]}/etcd-client-key.pem`],
];

/** Each resource costs a connection to etcd and a cache. */
const unusedGroups = ["apps/v1", "autoscaling/v1", "autoscaling/v2", "batch/v1", "certificates.k8s.io/v1", "policy/v1"];

export function apiServerDefinition(layout: Layout, endpoints: readonly string[], address: string): Definition {
  const otherWords = [
    `--advertise-address=${address}`,
    "--authorization-mode=RBAC",
    `--tls-cert-file=${apiServerDirectory}/api-server.crt`,
    `--tls-private-key-file=${apiServerDirectory}/api-server.key`,
    `--token-auth-file=${apiServerDirectory}/tokens.csv`,
    "--service-account-issuer=lab",
    `--service-account-key-file=${apiServerDirectory}/api-server.crt`,
    `--service-account-signing-key-file=${apiServerDirectory}/api-server.key`,
    "--service-cluster-ip-range=10.254.0.0/16",
    "--enable-priority-and-fairness=false",
    `--runtime-config=${unusedGroups.map((group) => `${group}=false`).join(",")}`,
  ];
  const etcdFlags: Flag[] = [["etcd-servers", endpoints.join(",")], ...certificateFlags("kube-apiserver")];
  return definitionOf({ program: "kube-apiserver", client: layout.apiServer, etcdFlags, otherWords });
}

export function flannelDefinition(layout: Layout, endpoints: readonly string[]): Definition {
  const prefix: Flag[] = layout.prefix === flannelsOwnPrefix ? [] : [["etcd-prefix", layout.prefix]];
  const etcdFlags: Flag[] = [["etcd-endpoints", endpoints.join(",")], ...certificateFlags("flanneld"), ...prefix];
  return definitionOf(
    { program: "flanneld", client: layout.flannel, etcdFlags, otherWords: ["-ip-masq"] },
    { unit: "Before=docker.service", ...(layout.docker === "required-by" && { install: "RequiredBy=docker.service" }) },
  );
}

const sleepingUnit = (name: string, dependency?: string, unit?: string): Files => ({
  [`/etc/systemd/system/${name}.service`]: text(
    "[Unit]",
    dependency !== undefined && `${dependency}=${unit}.service\nAfter=${unit}.service`,
    "[Service]",
    "ExecStart=/bin/sleep infinity",
  ),
});

export const controllerFiles = ({ controller }: Layout): Files =>
  sleepingUnit("kube-controller-manager", controller, "kube-apiserver");

export const nodeFiles = ({ docker, hasContainer }: Layout): Files => ({
  ...(hasContainer ? {} : sleepingUnit("docker")),
  ...sleepingUnit("kubelet", "Requires", "docker"),
  ...(docker === "drop-in" && {
    "/etc/systemd/system/docker.service.d/40-flannel.conf": text(
      "[Unit]",
      "Requires=flanneld.service",
      "After=flanneld.service",
    ),
  }),
});
