/** The next start of a client's unit, and the edits that make it follow quorate's file, on the shapes that people write. */
import { describe, expect, test } from "vitest";
import type { ClientProcess, HostText } from "../../src/adapters/host/host.ts";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { definitionOfClient } from "../../src/engine/observe/clients/client-settings.ts";

const clients = "clients: { kube-apiserver: { hosts: cp1 }, flannel: { hosts: cp1 } }";
const file = `name: x\nmembers: { a: 10.0.0.1, b: 10.0.0.2, c: 10.0.0.3 }\n${clients}\n`;
const [apiServer, flannel] = parseSpec(file, { file: "cluster.yaml" }).clients!;

const [unit, dropIn, conf, script] = ["/u/x.service", "/u/x.service.d/own.conf", "/etc/x.conf", "/opt/start.sh"];
const own = "--etcd-servers=https://127.0.0.1:2379 --etcd-cafile=/own/ca";
const ours = `EnvironmentFile=${apiServer!.paths.settings}`;

function definitionOf(client: typeof apiServer, texts: Record<string, string>) {
  const some = (paths: string[]): HostText[] => paths.map((path) => ({ path, text: texts[path] ?? "" }));
  const files = some([unit, dropIn].filter((path) => path in texts)).map((one) => ({
    ...one,
    text: `[Service]\n${one.text}`,
  }));
  const named = files.flatMap(({ text }) => [...text.matchAll(/^EnvironmentFile=-?(.*)$/gm)].map(([, path]) => path!));
  const process: ClientProcess = {
    state: "stopped",
    hasFailed: false,
    start: undefined,
    running: undefined,
    readiness: { ready: "no", why: "it does not run" },
    unit: {
      files,
      environmentTexts: some(named),
      needsReload: false,
      user: "root",
      dependents: [],
      requirements: [],
      awaitsRestart: false,
    },
  };
  const scripts = some(script in texts ? [script, conf] : []);
  return definitionOfClient({
    client: client!,
    process,
    scripts,
    delivered: { endpoints: ["delivered"] },
    hasTls: true,
  });
}

function editsOf(client: typeof apiServer, texts: Record<string, string>) {
  const { ownSettings } = definitionOf(client, texts);
  return ownSettings?.because === "written" ? ownSettings.edits : ownSettings;
}

const addsLine = (path: string, client = apiServer) =>
  `in ${path}, add this line at the end of [Service]: EnvironmentFile=${client!.paths.settings}`;
const addsVariable = (path: string) => `in ${path}, add $KUBE_ETCD_ARGS to the command that starts kube-apiserver`;
const deletes = (path: string, flags = "--etcd-servers, --etcd-cafile") =>
  `in ${path}, delete these flags with their values: ${flags}`;

describe("an API server", () => {
  const shapes: [string, Record<string, string>, string[]][] = [
    [
      "flags in ExecStart",
      { [unit]: `ExecStart=/bin/kube-apiserver \\\n  ${own}` },
      [addsLine(unit), addsVariable(unit), deletes(unit)],
    ],
    [
      "one variable over several lines",
      {
        [unit]: `EnvironmentFile=-${conf}\nExecStart=/bin/kube-apiserver $OPTS`,
        [conf]: `# --etcd-certfile=old\nOPTS="--v=2 \\\n${own}"\nUNUSED="--etcd-keyfile=x"`,
      },
      [addsLine(unit), addsVariable(unit), deletes(conf)],
    ],
    [
      "the value in a variable",
      {
        [unit]: `EnvironmentFile=${conf}\nExecStart=/bin/kube-apiserver --etcd-servers=\${URLS} --etcd-cafile /own/ca`,
        [conf]: "URLS=https://127.0.0.1:2379",
      },
      [addsLine(unit), addsVariable(unit), deletes(unit)],
    ],
    [
      "a drop-in that replaces the command",
      {
        [unit]: "ExecStart=/bin/kube-apiserver --etcd-servers=x",
        [dropIn]: `ExecStart=\nExecStart=/bin/kube-apiserver ${own}`,
      },
      [addsLine(dropIn), addsVariable(dropIn), deletes(dropIn)],
    ],
    [
      "Environment= and a shell",
      { [unit]: `Environment="OPTS=${own}"\nExecStart=/bin/sh -c 'exec /bin/kube-apiserver $OPTS'` },
      [addsLine(unit), addsVariable(unit), deletes(unit)],
    ],
    [
      "a script that reads a file",
      {
        [unit]: `ExecStart=${script}`,
        [script]: `#!/bin/sh\n. ${conf}\n/bin/kube-apiserver $OPTS\nlogger ended`,
        [conf]: `OPTS="${own}"`,
      },
      [addsLine(unit), addsVariable(script), deletes(conf)],
    ],
    [
      "quorate's variable beside its own flags",
      {
        [unit]: `EnvironmentFile=${conf}\n${ours}\nExecStart=/bin/kube-apiserver $OPTS $KUBE_ETCD_ARGS`,
        [conf]: `OPTS="${own}"`,
      },
      [deletes(conf)],
    ],
  ];

  test.each(shapes)("with %s has its flags read, and each edit names the file", (_shape, texts, edits) => {
    expect(definitionOf(apiServer, texts).flags).toEqual({ endpoints: ["https://127.0.0.1:2379"], ca: "/own/ca" });
    expect(editsOf(apiServer, texts)).toEqual(edits);
  });

  test("follows quorate's file directly, and behind a script", () => {
    expect(editsOf(apiServer, { [unit]: `${ours}\nExecStart=/bin/kube-apiserver $KUBE_ETCD_ARGS` })).toBeUndefined();
    expect(
      editsOf(apiServer, { [unit]: `${ours}\nExecStart=${script}`, [script]: "exec kube-apiserver $KUBE_ETCD_ARGS" }),
    ).toBeUndefined();
  });

  test("would get one word from the variable in braces", () => {
    expect(editsOf(apiServer, { [unit]: `${ours}\nExecStart=/bin/kube-apiserver \${KUBE_ETCD_ARGS}` })).toEqual([
      `in ${unit}, write $KUBE_ETCD_ARGS as a word of its own, without braces or quotes`,
    ]);
  });

  test("keeps the other flags of the owner's variable with the same name", () => {
    const texts = {
      [unit]: `EnvironmentFile=${conf}\nExecStart=/bin/kube-apiserver $KUBE_ETCD_ARGS`,
      [conf]: `KUBE_ETCD_ARGS="${own} --etcd-prefix=/mine"`,
    };
    expect(editsOf(apiServer, texts)).toEqual([
      addsLine(unit),
      `in ${conf}, move these flags out of KUBE_ETCD_ARGS, into the command itself: --etcd-prefix`,
    ]);
  });

  test("loses the variable that its script reads from another file", () => {
    const texts = {
      [unit]: `ExecStart=${script}`,
      [script]: `. ${conf}\nexec /bin/kube-apiserver $KUBE_ETCD_ARGS`,
      [conf]: `KUBE_ETCD_ARGS="${own}"`,
    };
    expect(editsOf(apiServer, texts)).toEqual([addsLine(unit), `in ${conf}, delete these variables: KUBE_ETCD_ARGS`]);
    expect(editsOf(apiServer, { ...texts, [unit]: `${ours}\nExecStart=${script}`, [conf]: "" })).toBeUndefined();
  });

  test("in a container needs the directory too", () => {
    const inDocker = (options: string) => ({
      [unit]: `${ours}\nExecStart=/bin/docker run ${options} image kube-apiserver $KUBE_ETCD_ARGS`,
    });
    expect(editsOf(apiServer, inDocker("-v /srv:/etc/kubernetes"))).toEqual([
      `in ${unit}, mount /etc/kubernetes/etcd into the container, at the same path`,
    ]);
    for (const options of ["-v /etc/kubernetes/:/etc/kubernetes:ro", "--mount type=bind,src=/etc,dst=/etc"])
      expect(editsOf(apiServer, inDocker(options))).toBeUndefined();
  });

  test("behind a balancer needs only the paths of the certificates", () => {
    const { ca, cert, key } = apiServer!.paths;
    const texts = {
      [unit]: `EnvironmentFile=${conf}\nExecStart=/bin/kube-apiserver $OPTS --etcd-keyfile=${key}`,
      [conf]: `OPTS="${own}"`,
    };
    expect(definitionOf(apiServer, texts).ownSettings).toMatchObject({
      certificateEdits: [
        `in ${conf}, set --etcd-cafile=${ca}`,
        `in ${unit}, add --etcd-certfile=${cert} to the command that starts kube-apiserver`,
      ],
    });
  });
});

describe("flanneld", () => {
  const line = `EnvironmentFile=${flannel!.paths.settings}`;
  const variables = "FLANNELD_ETCD_ENDPOINTS=https://a:2379\n";

  test("with its variables in another file needs quorate's file after that one", () => {
    const withLines = (lines: string) => ({ [unit]: `${lines}\nExecStart=/bin/flanneld`, [conf]: variables });
    expect(editsOf(flannel, withLines(`${line}\nEnvironmentFile=${conf}`))).toEqual([addsLine(unit, flannel)]);
    expect(editsOf(flannel, withLines(`EnvironmentFile=${conf}\n${line}`))).toBeUndefined();
  });

  test("in a container follows the file only once the engine passes the variables on", () => {
    const options = ["ENDPOINTS", "CAFILE", "CERTFILE", "KEYFILE"].map((name) => `-e FLANNELD_ETCD_${name}`).join(" ");
    const inDocker = (more: string) => ({
      [unit]: `${line}\nExecStart=/bin/docker run -v /etc/flannel:/etc/flannel ${more} image`,
    });
    expect(editsOf(flannel, inDocker(""))).toEqual([
      `in ${unit}, add these options before the container's image: ${options}`,
    ]);
    expect(editsOf(flannel, inDocker(options))).toBeUndefined();
  });

  test("behind a package's script has the flag there, and takes its prefix through a variable", () => {
    const texts = {
      [unit]: `EnvironmentFile=${conf}\nExecStart=${script} $FLANNEL_OPTIONS`,
      [script]:
        'exec /bin/flanneld -etcd-endpoints=${FLANNEL_ETCD_ENDPOINTS:-${OLD}} -etcd-prefix=${FLANNEL_ETCD_PREFIX} "$@"',
      [conf]:
        'FLANNEL_ETCD_ENDPOINTS="https://a:2379"\nFLANNEL_ETCD_PREFIX=/atomic/network\nFLANNEL_OPTIONS="-etcd-cafile=/ca"',
    };
    expect(editsOf(flannel, texts)).toEqual([
      addsLine(unit, flannel),
      deletes(conf, "--etcd-cafile"),
      deletes(script, "--etcd-endpoints"),
    ]);
    expect(definitionOf(flannel, texts).network).toMatchObject({ prefix: "/atomic/network", prefixFollowsFile: true });
  });

  test.each([
    ["no prefix", "-etcd-endpoints=https://a:2379", "/coreos.com/network", true],
    ["a prefix in a flag", "-etcd-endpoints=https://a:2379 -etcd-prefix /mine/", "/mine", false],
    ["nothing yet", "", undefined, true],
  ])("with %s", (_what, flags, prefix, prefixFollowsFile) => {
    const { network } = definitionOf(flannel, { [unit]: `${line}\nExecStart=/bin/flanneld ${flags}` });
    expect(network).toEqual({ prefix, prefixFollowsFile });
  });
});
