/** Who may import whom. ARCHITECTURE.md prints the same table. */
const between = (name, comment, from, to, except = []) => ({
  name,
  comment,
  severity: "error",
  from: { path: from, ...(except.from && { pathNot: except.from }) },
  to: { path: to, ...(except.to && { pathNot: except.to }) },
});

/** From the ground up. */
const floors = [
  "errors|time",
  "files",
  "release",
  "cluster-file",
  "pki|host|etcd",
  "vault|schedule",
  "records|exports",
  "backup|keys",
  "archive|salvage",
  "world",
  "observe",
  "drill",
  "recovery",
  "steps",
  "plan",
  "advise|conformance",
  "adopt|apply",
  "use-cases",
  "deprecated",
  "render",
  "monitor",
  "web",
  "page",
  "cli",
];

/** Types and pure modules that rooms may share with each other. */
const contracts = "^src/(host/host|etcd/cluster|pki/(authority|passwords)|release/release)\\.ts$";
const pure =
  "^src/(host/(stream-file|unit|unit-file|run-script|manifest|quote)|etcd/(wal/[a-z0-9-]+|identity|keys/(api|bytes|txn|error-names|may-be-applied))|pki/names|release/(policy|versions|known-versions|hazards|known-hazards|hops))\\.ts$";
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
      "modules receive the world as a parameter; only the command line and the library open it",
      "^src/(?!cli/|index\\.ts$)",
      "^src/world/open\\.ts$",
    ),
    {
      name: "planning-is-pure",
      comment: "planning must not use disk, network or processes, not even through other modules",
      severity: "error",
      from: { path: "^src/(plan|observe|steps|advise|conformance)/" },
      to: {
        path: "^(node:)?(fs|fs/promises|child_process|dns|net|http|https|http2|tls|dgram|worker_threads)$",
        reachable: true,
      },
    },
    between(
      "the-judge-is-independent",
      "the conformance check shares no code with the planning rules, except for reading observations and the text of units",
      "^src/conformance/",
      "^src/",
      {
        to: "^src/(conformance/|cluster-file/|host/host\\.ts$|etcd/cluster\\.ts$|pki/authority\\.ts$|observe/(leftovers|observation|member-marker|question|trusted-cas)\\.ts$|files/digest\\.ts$|plan/(desired|plan)\\.ts$)",
      },
    ),
    between(
      "adapters-in-one-place",
      "only the composition roots import real hosts, clusters, authorities and releases",
      "^src/(cluster-file|observe|plan|steps|apply|render|exports|use-cases/(survey|survey-database|apply-plan|upgrade|health|adopt))",
      "^src/(host|etcd|pki|release)/",
      {
        to: shared,
      },
    ),
    between(
      "authorities-in-one-place",
      "only the composition root opens real authorities",
      "^src/(?!pki/|world/open\\.ts$)",
      "^src/pki/open-authority\\.ts$",
    ),
    between(
      "adapters-in-one-place",
      "vaults are opened together with their keys",
      "^src/(?!vault/|backup/open-store\\.ts$)",
      "^src/vault/(?!(vault|whole|in-bulk|in-parallel)\\.ts$)",
    ),
    between(
      "adapters-in-one-place",
      "only the composition root opens real vaults and starts a throw-away etcd",
      "^src/(?!world/open\\.ts$)",
      "^src/backup/(open-store|scratch-etcd)\\.ts$",
    ),
    between(
      "reading-is-not-reaching",
      "adoption observes a cluster through the interfaces of the world",
      "^src/adopt/",
      "^src/(host|etcd|pki|release|cli|render|use-cases|world/open)",
      {
        to: `${shared}|^src/pki/(pem|judge|validity|key-file)\\.ts$`,
      },
    ),
    between(
      "through-the-world",
      "the command line and the use cases reach hosts and etcd only through the world",
      "^src/(cli|monitor|use-cases)/",
      "^src/(host|etcd|release)/",
      { to: shared },
    ),
    between(
      "host-stands-alone",
      "adapters do not import each other",
      "^src/host/",
      "^src/(etcd|pki|release|plan|apply|observe|steps)/",
    ),
    between(
      "etcd-stands-alone",
      "adapters do not import each other",
      "^src/etcd/",
      "^src/(host|pki|release|plan|apply|observe|steps)/",
    ),
    between(
      "pki-stands-alone",
      "adapters do not import each other",
      "^src/pki/",
      "^src/(host|etcd|release|plan|apply|observe|steps)/",
    ),
    between(
      "release-stands-alone",
      "adapters do not import each other",
      "^src/release/",
      "^src/(host|etcd|pki|plan|apply|observe|steps)/",
    ),
    between(
      "clients-stand-apart",
      "test clients import only the API of etcd",
      "^test/(etcd-client|workload/clients)/",
      "^src/(?!etcd/|drill/)",
    ),
    between(
      "clients-stand-apart",
      "the clients of a drill and their oracle know nothing of hosts and plans",
      "^src/drill/(clients|oracle)/",
      "^src/(?!etcd/|drill/|errors/)",
    ),
    {
      name: "judging-is-pure",
      comment: "the oracle judges a recorded history and does no I/O, so that a history can be judged again",
      severity: "error",
      from: { path: "^src/drill/(oracle/|history\\.ts$|verdict\\.ts$)" },
      to: {
        path: "^(node:)?(fs|fs/promises|child_process|dns|net|http|https|http2|tls|dgram|worker_threads)$",
        reachable: true,
      },
    },
    {
      name: "rendering-is-pure",
      comment: "rendering turns values into text and does no I/O",
      severity: "error",
      from: { path: "^src/(render|exports)/" },
      to: { path: "^(node:)?(fs|fs/promises|child_process|http|https|http2|tls|net)$", reachable: true },
    },
    between("the-page-stands-alone", "browser code imports only the types of the protocol", "^src/page/", "^src/", {
      to: "^src/(page/|web/protocol\\.ts$|render/size\\.ts$)",
    }),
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
      from: { path: "^src/(?!page/)" },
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
