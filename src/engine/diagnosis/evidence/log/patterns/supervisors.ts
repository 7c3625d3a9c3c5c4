/** What the programs that run etcd say about it: systemd, the kernel, Docker, Kubernetes, Talos, k3s and Bitnami. */
import type { LineFacts, LogLine, LogPattern } from "../pattern.ts";

const ofEtcd = /etcd|^(?:k3s|rke2)[\w-]*\.service/i;

/** The header of `systemctl status`, and `kubectl describe`, name their subject once. */
const stateLine = /^(?:Process|Main PID|Active|Reason): /;

export const ifOfEtcd =
  (read: (message: string) => LineFacts | undefined = () => ({})) =>
  ({ message }: LogLine): LineFacts | undefined =>
    ofEtcd.test(message) && !/^\S*(?:backup|defrag|snapshot)\S*\.service/.test(message) ? read(message) : undefined;

function exitIn(message: string): LineFacts | undefined {
  const [, status] = /(?:status=|exited with code |exit code )(\d{1,3})/.exec(message) ?? [];
  // 15 and 143 are the ordinary stop.
  return status === undefined || ["0", "15", "143"].includes(status) ? undefined : { fields: { status } };
}

/** systemd's step USER also makes the namespace of PrivateUsers=, for which the kernel may have "no space". */
function failedStepIn(message: string): string {
  if (/user namespacing|step USER .*No space left/.test(message)) return "USER_NAMESPACE";
  return /Failed at step ([A-Z_]+)/.exec(message)?.[1] ?? "";
}

/** From "Found [NAME=URL …], expect: NAME=ADDRESS". A name that is not listed gives no `listed`. */
function addressesOfK3s(message: string): Record<string, string> {
  const [, list, name, own] = /Found \[([^\]]*)\], expect: ([^\s=]+)=(\S+)/.exec(message) ?? [];
  if (list === undefined || own === undefined) return {};
  const hostOf = (url: string): string => url.replace(/^https?:\/\/(.*):\d+$/, "$1");
  const members = list.split(" ").map((member) => member.split("="));
  const listed = members.find(([one]) => one === name)?.[1];
  return { servers: String(members.length), own: hostOf(own), ...(listed !== undefined && { listed: hostOf(listed) }) };
}

/** With these, systemd's child ends before it has run the program (`systemd-analyze exit-status`). */
const setUpStatuses = `200/CHDIR 201/NICE 202/FDS 203/EXEC 204/MEMORY 205/LIMITS 206/OOM_ADJUST 207/SIGNAL_MASK
  208/STDIN 209/STDOUT 210/CHROOT 211/IOPRIO 212/TIMERSLACK 213/SECUREBITS 214/SETSCHEDULER
  215/CPUAFFINITY 216/GROUP 217/USER 218/CAPABILITIES 219/CGROUP 220/SETSID 221/CONFIRM
  222/STDERR 224/PAM 225/NETWORK 226/NAMESPACE 227/NO_NEW_PRIVILEGES 228/SECCOMP
  229/SELINUX_CONTEXT 230/PERSONALITY 231/APPARMOR 232/ADDRESS_FAMILIES 233/RUNTIME_DIRECTORY
  235/CHOWN 236/SMACK_PROCESS_LABEL 237/KEYRING 238/STATE_DIRECTORY 239/CACHE_DIRECTORY
  240/LOGS_DIRECTORY 241/CONFIGURATION_DIRECTORY 242/NUMA_POLICY 243/CREDENTIALS 244/BPF`.split(/\s+/);

/** After each of these, no process runs. */
export const supervisorEndings: readonly LogPattern[] = [
  {
    // The first two are systemd's, and the others the kernel's.
    kind: "out-of-memory",
    texts: ["killed by the OOM killer", "Failed with result 'oom-kill'", "ut of memory: Kill", "Killed process "],
    label: "killed: out of memory",
    read: ({ message }) =>
      /^\S*(?:etcd|k3s)\S*\.service: |Kill(?:ed)? process \d+ \((?:etcd|k3s-server)\)/.test(message) ? {} : undefined,
  },
  {
    // The kernel names the control group before it names the process, and an excerpt may end between the two.
    kind: "out-of-memory",
    texts: ["killed as a result of limit of", "oom-kill:constraint="],
    label: "killed: out of memory",
    isOfOthers: true,
    read: ({ message }) =>
      /Task in \S*[/-]etcd(?:@[^/\s]*)?\.service killed|,task=etcd,/.test(message) ? {} : undefined,
  },
  {
    kind: "out-of-memory",
    texts: ["OOMKilled"],
    isGeneral: true,
    isHint: true,
    isState: true,
    read: ({ message }) => (/^Reason: +OOMKilled|^\S*etcd\S* +\d+\/\d+ +OOMKilled/.test(message) ? {} : undefined),
  },
  {
    kind: "not-executed",
    texts: [
      "Failed at step ",
      "Failed to set up user namespacing",
      "Failed to locate executable",
      "Failed to load environment file",
      "failed to run 'start",
    ],
    label: "could not be started",
    read: ifOfEtcd((message) => {
      const forbidden = /step EXEC spawning (\/\S{1,400}): Operation not permitted/.exec(message)?.[1];
      return { fields: { step: failedStepIn(message), ...(forbidden !== undefined && { forbidden }) } };
    }),
  },
  {
    kind: "not-executed",
    texts: setUpStatuses.map((status) => `status=${status}`),
    isHint: true,
    read: ifOfEtcd((message) => ({ fields: { step: /status=\d+\/([A-Z_]+)/.exec(message)?.[1] ?? "" } })),
  },
  {
    // The header of `systemctl status` outlasts the lines of the start that has failed.
    kind: "not-executed",
    texts: setUpStatuses.map((status) => `status=${status}`),
    isHint: true,
    isGeneral: true,
    isState: true,
    read: ({ message }) => {
      const step = /^Main PID: .*status=\d+\/([A-Z_]+)/.exec(message)?.[1];
      return step === undefined ? undefined : { fields: { step } };
    },
  },
  {
    kind: "k3s-refuses",
    texts: [
      "bootstrap data already found and encrypted with different token",
      "duplicate node name found",
      "newer than datastore and could cause",
      "restart without --cluster-reset flag",
      "not a member of the etcd cluster",
    ],
    label: "k3s does not start",
    isOfOthers: true,
    read: ({ message }) => {
      const [why = ""] =
        /different token|duplicate node|newer than|cluster-reset flag|not a member/.exec(message) ?? [];
      return { fields: { why, ...addressesOfK3s(message) } };
    },
  },
  {
    kind: "bitnami-not-listed",
    texts: [
      "bad member ID arg",
      "member_id: No such file",
      "etcdserver: member not found",
      "member ID is not provided",
    ],
    label: "its scripts do not find it in the cluster",
    wrapper: "bitnami",
  },
  {
    kind: "bitnami-unanswered",
    texts: ["Error: context deadline exceeded"],
    label: "its scripts get no answer from etcd, and give up",
    wrapper: "bitnami",
  },
  {
    kind: "lease-lost",
    texts: ["leaderelection lost", "leader election lost"],
    label: "exited: it has lost a lease",
    isGeneral: true,
  },
];

/** In permissive mode SELinux logs a denial, and allows the access. Before the program runs, its name is in brackets. */
export const isDenialOfEtcd = (text: string): boolean =>
  /avc: +denied .*(?:comm="\(?etcd\)?"|(?:name|path)="[^"]*etcd)/.test(text) && !text.includes("permissive=1");

/** journalctl prints this between the lines of two boots. */
export const isBootMark = ({ message }: LogLine): boolean => /^-- (?:Reboot|Boot [\da-f]{32}) --$/.test(message);

export const supervisorPatterns: readonly LogPattern[] = [
  {
    kind: "boot",
    texts: ["-- Reboot --", "-- Boot "],
    isGeneral: true,
    read: (line) => (isBootMark(line) ? {} : undefined),
  },
  {
    kind: "exited",
    texts: ["ain process exited, code=", " exited with code ", "failed: exit code "],
    label: "exited",
    read: ifOfEtcd(exitIn),
  },
  {
    kind: "exited",
    texts: ["(code=exited, status=", "(code=killed, signal=KILL", "Active: failed", "CrashLoopBackOff"],
    isGeneral: true,
    isState: true,
    read: ({ message }) => {
      if (!stateLine.test(message) && !/^\S*etcd\S* +\d+\/\d+ /.test(message)) return undefined;
      if (!message.includes("status=")) return { subject: "state" };
      return /ExecSt(?:artP|op)/.test(message) ? undefined : exitIn(message);
    },
  },
  {
    kind: "exited",
    texts: ["Failed with result '", "entered failed state", "Start request repeated too quickly", "Failed to start "],
    read: (line) => (line.level === "" ? ifOfEtcd(() => ({ subject: "state" }))(line) : undefined),
  },
  {
    kind: "start-timeout",
    texts: ["operation timed out. Terminating", "Failed with result 'timeout'", "because a timeout was exceeded"],
    label: "its start has timed out",
    read: ifOfEtcd((message) => (/stop/i.test(message) ? undefined : {})),
  },
  {
    // The header of `systemctl status`, which is often all that is pasted.
    kind: "start-timeout",
    texts: ["(Result: timeout)"],
    isGeneral: true,
    isState: true,
    read: ({ message }) => (stateLine.test(message) ? {} : undefined),
  },
  {
    // A container's control group has no name that tells whose it is.
    kind: "memory-limit",
    texts: ["killed as a result of limit of"],
    isOfOthers: true,
    isGeneral: true,
    read: ({ message }) => (/Task in \S*(?:kubepods|docker|libpod|lxc)/.test(message) ? {} : undefined),
  },
  {
    kind: "process-killed",
    texts: ["ut of memory: Kill", "Killed process "],
    isOfOthers: true,
    isGeneral: true,
  },
  {
    kind: "selinux-denied",
    texts: ["avc:  denied", "avc: denied"],
    isOfOthers: true,
    isGeneral: true,
    read: ({ message }) => (isDenialOfEtcd(message) ? {} : undefined),
  },
  {
    // RKE2's journal has no line of the etcd that serves.
    kind: "k3s-ready",
    texts: [
      "k3s is up and running",
      "rke2 is up and running",
      "ETCD server is now running",
      "data store connection OK",
    ],
    isOfOthers: true,
    isGeneral: true,
  },
  {
    kind: "publish-failed",
    texts: ["Cluster not healthy, not adding self to cluster", "Failed to add self to cluster"],
  },
];
