/** `rejected connection` between members. */
import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { testAuthority } from "../../support/test-certificates.ts";
import { runTrials } from "./run-trials.ts";
import { localShell } from "./shell.ts";
import {
  address,
  bothAddresses,
  failedProbe,
  renewAuthority,
  runOpenssl,
  tlsCluster,
  validFromTomorrow,
  withPeerCertificate,
} from "./staging/peer-certificates.ts";
import { acceptWrites, endpointsOf, isConnected, logsOf, memberOf, untilLogged } from "./staging/plain-etcd.ts";

runTrials([
  {
    name: "an expired peer certificate",
    causes: ["certificate-expired"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const cluster = await tlsCluster(setting);
      const scene = await withPeerCertificate(cluster, cluster.authority.issue("old", bothAddresses, -1));
      const { etcd } = cluster;
      const both = [...endpointsOf(etcd), ...logsOf(...etcd.members)];
      return { ...scene, looks: { ...scene.looks, both, "one-log": logsOf(memberOf(etcd, "m1")) } };
    },
  },
  {
    name: "a peer certificate that is valid from tomorrow",
    causes: ["certificate-not-yet-valid"],
    async stage(setting) {
      const cluster = await tlsCluster(setting);
      return await withPeerCertificate(cluster, validFromTomorrow(cluster));
    },
  },
  {
    name: "a peer certificate of another CA",
    causes: ["unknown-authority"],
    async stage(setting) {
      const cluster = await tlsCluster(setting);
      const other = testAuthority(cluster.etcd.folder, "other-ca");
      return await withPeerCertificate(cluster, other.issue("foreign", bothAddresses));
    },
  },
  {
    name: "a peer certificate without the allowed common name",
    causes: ["handshake-ruled-out"],
    async stage(setting) {
      const cluster = await tlsCluster(setting);
      const { etcd, sound } = cluster;
      const files = [`--peer-cert-file=${sound.certFile}`, `--peer-key-file=${sound.keyFile}`];
      const faulty = cluster.authority.issue("node3", bothAddresses);
      const scene = await withPeerCertificate(cluster, faulty, ["m3"], [...files, "--peer-cert-allowed-cn=member"]);
      return { ...scene, looks: { ...scene.looks, both: [...endpointsOf(etcd), ...logsOf(...etcd.members)] } };
    },
  },
  {
    name: "a refused member, of which only its own log is there",
    causes: ["certificate-expired"],
    async stage(setting) {
      const cluster = await tlsCluster(setting);
      const scene = await withPeerCertificate(cluster, cluster.authority.issue("old", bothAddresses, -1));
      return { ...scene, looks: { log: logsOf(memberOf(cluster.etcd, "m3")) } };
    },
  },
  {
    name: "an expired CA",
    causes: ["ca-expired"],
    async stage(setting) {
      const cluster = await tlsCluster(setting);
      const { etcd } = cluster;
      renewAuthority(cluster, -1);
      for (const member of etcd.members) member.start();
      for (const member of etcd.members) await untilLogged(member, failedProbe, 4);
      return {
        looks: { both: [...endpointsOf(etcd), ...logsOf(...etcd.members)], logs: logsOf(...etcd.members) },
        shell: localShell(etcd.folder, etcd.version),
        async follow({ next }) {
          await runOpenssl(cluster, next);
          copyFileSync(join(etcd.folder, "new-ca.crt"), cluster.authority.caFile);
          for (const member of etcd.members) await member.kill();
          for (const member of etcd.members) member.start();
        },
        isRepaired: () => acceptWrites(etcd),
      };
    },
  },
  {
    name: "a peer certificate without the address of its peer URL",
    causes: ["certificate-lacks-address"],
    async stage(setting) {
      const cluster = await tlsCluster(setting);
      const scene = await withPeerCertificate(cluster, cluster.authority.issue("other", ["IP:127.0.0.1"]), [
        "m1",
        "m2",
      ]);
      return { ...scene, isRepaired: () => isConnected(cluster.etcd, "m1") };
    },
  },
  {
    name: "a peer certificate without the source address",
    causes: ["source-address"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const cluster = await tlsCluster(setting);
      const scene = await withPeerCertificate(cluster, cluster.authority.issue("other", [`IP:${address}`]));
      return { ...scene, isRepaired: () => isConnected(cluster.etcd, "m3") };
    },
  },
]);
