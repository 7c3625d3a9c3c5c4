/** One certificate on all members. */
import { copyFileSync } from "node:fs";
import { runTrials } from "./run-trials.ts";
import { localShell } from "./shell.ts";
import { bothAddresses, failedProbe, tlsCluster } from "./staging/peer-certificates.ts";
import { acceptWrites, endpointsOf, logsOf, memberOf, untilLogged } from "./staging/plain-etcd.ts";

runTrials([
  {
    name: "a member has the server certificate of another",
    causes: ["server-certificate-misplaced"],
    async stage(setting) {
      const { etcd, authority, sound } = await tlsCluster(setting);
      const m3 = memberOf(etcd, "m3");
      const url = `https://127.0.0.3:${new URL(m3.clientUrl).port}`;
      const ownUrls = [`--listen-client-urls=${url},${m3.clientUrl}`, `--advertise-client-urls=${url}`];
      const files = [`--cert-file=${sound.certFile}`, `--key-file=${sound.keyFile}`];
      for (const member of etcd.members) member.start([...files, ...(member === m3 ? ownUrls : [])]);
      await etcd.ready();
      return {
        looks: { one: endpointsOf(etcd, [memberOf(etcd, "m1")]), all: endpointsOf(etcd) },
        shell: localShell(etcd.folder, etcd.version),
        atFault: ["m3"],
        follow: async () => void authority.issue("member", [...bothAddresses, "IP:127.0.0.3"]),
        isRepaired: async () => (await etcd.etcdctl("endpoint", "health", "--cluster")).code === 0,
      };
    },
  },
  {
    name: "all peer certificates have expired under a valid CA",
    causes: ["certificate-expired"],
    async stage(setting) {
      const { etcd, authority, sound } = await tlsCluster(setting);
      const old = authority.issue("old", bothAddresses, -1);
      for (const member of etcd.members)
        member.start([`--peer-cert-file=${old.certFile}`, `--peer-key-file=${old.keyFile}`]);
      for (const member of etcd.members) await untilLogged(member, failedProbe, 4);
      const logs = logsOf(...etcd.members);
      return {
        looks: { both: [...endpointsOf(etcd), ...logs], logs, "one-log": logsOf(memberOf(etcd, "m1")) },
        shell: localShell(etcd.folder, etcd.version),
        async follow() {
          copyFileSync(sound.certFile, old.certFile);
          copyFileSync(sound.keyFile, old.keyFile);
        },
        isRepaired: () => acceptWrites(etcd),
      };
    },
  },
]);
