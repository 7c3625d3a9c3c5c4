/** Who may import whom. ARCHITECTURE.md has these rules in short. */
const between = (name, comment, from, to, except = []) => ({
  name,
  comment,
  severity: "error",
  from: { path: from, ...(except.from && { pathNot: except.from }) },
  to: { path: to, ...(except.to && { pathNot: except.to }) },
});

/** From the ground up: the wings, and the layers inside of those that have some. */
const floors = [
  "base/(errors|time)",
  "base/(files|tls|versions)",
  "cluster-file",
  "platforms",
  "adapters/http",
  "adapters/(release|pki|host|etcd)",
  "adapters/(vault|schedule)",
  "adapters/records",
  "data/(backup|coordination|keys|kubernetes|lineage)",
  "data/(archive|salvage|undo)",
  "data/upgrade",
  "world",
  "engine/members",
  "engine/observe",
  "engine/copies",
  "engine/triage",
  "engine/diagnosis",
  "engine/recovery",
  "engine/steps",
  "engine/plan",
  "engine/upgrade",
  "engine/conformance",
  "engine/apply",
  "jobs",
  "render",
  "serve/monitor",
  "serve/web",
  "serve/page",
  "cli",
];

/**
 * The topics of `src/jobs`, each with its first files. A topic imports only from those before it, and from `connect` and
 * `run`, which use no job. `cli` and `serve` start work only through a first file.
 */
const topics = {
  explain: ["explain"],
  init: ["init"],
  state: ["export", "file", "import", "rebuild", "share"],
  unlock: ["unlock"],
  logs: ["log", "logs"],
  adopt: ["adopt"],
  backup: ["backup", "backups", "control-plane", "copy", "pin", "ping", "prune", "schedule", "verify", "verify-snapshot"],
  archive: ["archive", "merge", "status", "verify"],
  keys: [
    "activity",
    "du",
    "history",
    "import",
    "read-file",
    "read-keys",
    "restore",
    "restore-namespace",
    "revision-source",
  ],
  status: ["hash-check", "health", "status"],
  up: ["destroy", "plan", "restart", "stop", "undo", "up"],
  defrag: ["compact", "defrag", "recover-space"],
  restore: ["restore", "to-dir", "undo"],
  recover: ["rebuild", "recover"],
  certs: ["certs", "csr", "export", "issue", "on-hosts/list", "on-hosts/renew", "renew", "revoke", "rotate-ca"],
  export: ["client", "environment", "flannel-network", "monitoring"],
  rehearse: ["rehearse"],
  doctor: ["doctor", "fix", "measure", "run-repair"],
  upgrade: ["check", "upgrade"],
  migrate: ["migrate"],
  advise: ["advise"],
  watch: ["api", "backups", "evidence", "hosts", "metrics", "open-cluster", "records"],
  heal: ["end-stops", "heal", "spares"],
  drill: ["drill", "drill-all", "drills"],
};

/** The ways to name a cluster, which give a job its context. */
const ofConnect = [
  "file-context",
  "world-context",
  "here/(here|kept-file|presets)",
  "machines/(on-hosts|repair-spec)",
  "workload/(find-workload|of-file)",
];

const firstFiles = Object.entries({ connect: ofConnect, ...topics })
  .map(([topic, files]) => `^src/jobs/${topic}/(${files.join("|")})\\.ts$`)
  .join("|");

/** Modules of jobs that start no work: they only check or decide on values. `cli` and `serve` may import them. */
const deciding = [
  "certs/(certificate-rows|expiry-limits)",
  "connect/(discovery/discovered-member|snapshot/source-choice)",
  "drill/(history|promises|report|sightings|verdict)",
  "export/formats/.*",
  "heal/(admit|decision|for-members|for-unfinished|host-signs|policy|sight|stored)",
  "run/(check-options|result)",
]
  .map((files) => `^src/jobs/${files}\\.ts$`)
  .join("|");

/** Types and pure modules that rooms may share with each other. */
const contracts = "^src/adapters/(host/(host|node)|etcd/cluster|pki/(authority|client-issuer|passwords)|release/release)\\.ts$";
const pure =
  "^src/adapters/(host/(stream-file|places/(supervisors?|systemd/((unit|environment)-file|unit-lines))|manifest|quote|set-off)|etcd/(wal/[a-z0-9-]+|identity|keys/(api|bytes|txn|error-names))|pki/(names|user-changes))\\.ts$";
const shared = `${contracts}|${pure}`;

module.exports = {
  forbidden: [
    ...floors
      .slice(0, -1)
      .map((rooms, index) =>
        between(
          "no-arrows-up",
          "a folder imports only from the folders below it",
          `^src/(${rooms})/`,
          `^src/(${floors.slice(index + 1).join("|")})/`,
        ),
      ),
    between(
      "one-composition-root",
      "modules receive the world as a parameter; only the command line and the jobs open it",
      "^src/(?!cli/|jobs/|index\\.ts$)",
      "^src/world/open\\.ts$",
    ),
    {
      name: "planning-is-pure",
      comment: "planning must not use disk, network or processes, not even through other modules",
      severity: "error",
      from: {
        path: "^src/(engine/(plan|members|observe|copies|triage|diagnosis|steps|upgrade|conformance)|platforms)/",
      },
      to: {
        path: "^(node:)?(fs|fs/promises|child_process|dns|net|http|https|http2|tls|dgram|worker_threads)$",
        reachable: true,
      },
    },
    between(
      "the-judge-is-independent",
      "the conformance check shares no code with the planning rules, except for reading observations and the text of units",
      "^src/engine/conformance/",
      "^src/",
      {
        to: "^src/(engine/conformance/|cluster-file/|platforms/|base/errors/|(adapters/(host/host|etcd/cluster|pki/authority)|engine/observe/(leftovers|observation|member-marker|new-node|overrides|override-reports|question|shared-files|stop-record|trusted-cas)|base/files/digest|engine/plan/(desired|plan))\\.ts$)",
      },
    ),
    between(
      "adapters-in-one-place",
      "only the composition roots import real hosts, clusters, authorities and releases",
      "^src/(engine/(members|observe|copies|triage|diagnosis|plan|steps|apply)|render|jobs/(export/formats|run/(apply-plan|survey/(survey|upgrade-path))\\.ts$|connect/ask-health|adopt/adopt-members))",
      "^src/adapters/(host|etcd|pki|release)/",
      {
        to: shared,
      },
    ),
    between(
      "authorities-in-one-place",
      "only the composition root opens real authorities",
      "^src/(?!adapters/pki/|world/open(-cluster-api|-shared)?\\.ts$)",
      "^src/adapters/pki/open-authority\\.ts$",
    ),
    between(
      "adapters-in-one-place",
      "vaults are opened together with their keys",
      "^src/(?!adapters/vault/|data/backup/open-store\\.ts$)",
      "^src/adapters/vault/(?!(vault|whole|in-bulk)\\.ts$)",
    ),
    between(
      "adapters-in-one-place",
      "only the composition root opens real vaults and starts a throw-away etcd",
      "^src/(?!world/open-(backups|scratch-etcd)\\.ts$)",
      "^src/data/backup/(open-store|scratch-etcd)\\.ts$",
    ),
    between(
      "reading-is-not-reaching",
      "adoption observes a cluster through the interfaces of the world",
      "^src/jobs/(connect/discovery/|adopt/(?!adopt(-members)?\\.ts$))",
      "^src/(adapters/(host|etcd|pki|release)/|jobs/(?!(adopt|connect/discovery)/))",
      {
        to: `${shared}|^src/adapters/pki/(pem|judge|validity|key-file|leaf-certificate|secret)\\.ts$`,
      },
    ),
    ...["connect|run", ...Object.keys(topics)]
      .slice(0, -1)
      .map((topic, index) =>
        between(
          "jobs-in-order",
          "a topic of jobs imports only from those before it",
          `^src/jobs/(${topic})/`,
          `^src/jobs/(${Object.keys(topics).slice(index).join("|")})/`,
        ),
      ),
    between(
      "jobs-in-order",
      "a new topic of jobs needs its place in the order",
      `^src/jobs/(?!(connect|run|${Object.keys(topics).join("|")})/)[^/]+/`,
      "^src/",
    ),
    {
      name: "through-the-first-file",
      comment: "the command line and serve start work only through a job's first file",
      severity: "error",
      from: { path: "^src/(cli|serve|render)/" },
      to: { path: "^src/jobs/", pathNot: `${firstFiles}|${deciding}`, dependencyTypesNot: ["type-only"] },
    },
    {
      name: "deciding-starts-no-work",
      comment: "what the command line and serve import beside the first files only checks or decides",
      severity: "error",
      from: { path: deciding },
      to: {
        path: "^src/(jobs|world|data|engine/(apply|recovery))/",
        pathNot: deciding,
        dependencyTypesNot: ["type-only"],
      },
    },
    {
      name: "no-circles-among-jobs",
      comment: "the files of jobs have no circle, not through types or late imports either",
      severity: "error",
      from: { path: "^src/jobs/" },
      to: { circular: true },
    },
    between(
      "through-the-world",
      "the command line and the jobs reach hosts and etcd only through the world",
      "^src/(cli|jobs|serve/monitor)/",
      "^src/adapters/(host|etcd|release)/",
      { to: shared },
    ),
    between(
      "host-stands-alone",
      "adapters do not import each other",
      "^src/adapters/host/",
      "^src/adapters/(etcd|pki|release)/",
    ),
    between(
      "etcd-stands-alone",
      "adapters do not import each other",
      "^src/adapters/etcd/",
      "^src/adapters/(host|pki|release)/",
    ),
    between(
      "pki-stands-alone",
      "adapters do not import each other",
      "^src/adapters/pki/",
      "^src/adapters/(host|etcd|release)/",
    ),
    between(
      "release-stands-alone",
      "adapters do not import each other",
      "^src/adapters/release/",
      "^src/adapters/(host|etcd|pki)/",
    ),
    between(
      "clients-stand-apart",
      "test clients import only the API of etcd",
      "^test/(etcd-client|workload/clients)/",
      "^src/(?!adapters/etcd/|jobs/drill/)",
    ),
    between(
      "clients-stand-apart",
      "the clients of a drill and their oracle know nothing of hosts and plans",
      "^src/jobs/drill/(clients|oracle)/",
      "^src/(?!adapters/etcd/|jobs/drill/|base/errors/)",
    ),
    {
      name: "judging-is-pure",
      comment: "the oracle judges a recorded history and does no I/O, so that a history can be judged again",
      severity: "error",
      from: { path: "^src/jobs/drill/(oracle/|history\\.ts$|verdict\\.ts$)" },
      to: {
        path: "^(node:)?(fs|fs/promises|child_process|dns|net|http|https|http2|tls|dgram|worker_threads)$",
        reachable: true,
      },
    },
    {
      name: "rendering-is-pure",
      comment: "rendering turns values into text and does no I/O",
      severity: "error",
      from: { path: "^src/(render|jobs/export/formats)/" },
      to: { path: "^(node:)?(fs|fs/promises|child_process|http|https|http2|tls|net)$", reachable: true },
    },
    between(
      "the-page-stands-alone",
      "browser code imports only the types of the protocol",
      "^src/serve/page/",
      "^src/",
      {
        to: "^src/(serve/page/|serve/web/protocol\\.ts$|render/size\\.ts$)",
      },
    ),
    between("fakes-stay-in-tests", "the product does not import test code", "^src/", "^(test|bench|scripts)/"),
    {
      name: "no-circles",
      comment: "modules must not import each other in a circle",
      severity: "error",
      from: {},
      to: { circular: true, viaOnly: { dependencyTypesNot: ["type-only", "dynamic-import"] } },
    },
    {
      name: "no-strangers",
      comment: "at run time, only dependencies from package.json are allowed",
      severity: "error",
      // The page is bundled with its libraries.
      from: { path: "^src/(?!serve/page/)" },
      to: { dependencyTypes: ["npm-dev", "npm-no-pkg", "unknown"], pathNot: "^node_modules/@types/" },
    },
    {
      name: "nothing-missing",
      comment: "every import must be resolvable",
      severity: "error",
      from: {},
      to: { couldNotResolve: true },
    },
  ],
  options: {
    doNotFollow: { path: "node_modules" },
    tsPreCompilationDeps: "specify",
    tsConfig: { fileName: "tsconfig.json" },
    enhancedResolveOptions: {
      exportsFields: ["exports"],
      conditionNames: ["import", "node", "default"],
      extensions: [".ts", ".tsx", ".js", ".json"],
    },
  },
};
