/** etcd ends because of a file, a directory or the disk, and not because of what they contain. */
import { byHand, command, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { dataDirOf } from "../../site-of.ts";
import { idleHostOf, startAgain } from "./cleared.ts";
import type { Ended, Ending, Reason } from "./ending.ts";
import { replaceData, unlessUnmounted } from "./replace-data.ts";
import { diskThatIs, waysAround } from "../space/sick-disks.ts";

function roleOf(path: string): string {
  if (/\.key$|key\.pem$/.test(path)) return "the key ";
  if (/\.(?:crt|pem|cer)$/.test(path)) return "the certificate ";
  return /\.(?:ya?ml|conf|json)$/.test(path) ? "the configuration file " : "";
}

export const fileMissing: Ending = {
  id: "file-missing",
  texts: ["no such file or directory", "is a directory"],
  cause: "a certificate, key or configuration file is not where the settings say, or not mounted into the container",
  remedy: "put it there, or correct the path",
  explain: ({ member, event, start }) => {
    const { path = "", error } = event?.fields ?? {};
    const isDirectory = error === "is a directory";
    const clause = `${roleOf(path)}${path} ${isDirectory ? "is a directory" : "is missing"}`;
    const isData = /\/member(?:\/|$)/.test(path);
    return {
      clause,
      what: `${member.name} cannot start: ${clause}`,
      certainty: isData ? "likely" : "certain",
      signs: isDirectory ? ["Docker makes a directory where the source of a mount does not exist"] : [],
      remedies: [byHand`put it there (in a container: mount it), or correct the path in the settings`, start],
      restoreIsUseless: isData ? undefined : true,
    };
  },
};

export const unusableCertificate: Ending = {
  id: "unusable-certificate",
  texts: ["private key does not match public key", "failed to find any PEM data", "KeyFile and CertFile"],
  cause: "a key does not belong to its certificate, a file is no PEM, or an https URL has no certificate",
  remedy: "give it a certificate with its own key",
  explain: ({ member: { name }, event, start }) => {
    const { mismatch, unset } = event?.fields ?? {};
    const unreadable = unset ? "an https URL has no certificate and key" : "a certificate or key is empty, or no PEM";
    const clause = mismatch ? "a private key does not belong to its certificate" : unreadable;
    const correction: Remedy = unset
      ? {
          kind: "change-settings",
          members: [name],
          change:
            "set cert-file and key-file, and peer-cert-file and peer-key-file (in a configuration file, below client-transport-security and peer-transport-security), or use http",
        }
      : byHand`put a certificate and its own key, both in PEM, in place of the files`;
    return { clause, what: `on ${name}, ${clause}`, remedies: [correction, start], restoreIsUseless: true };
  },
};

export const dataDeleted: Ending = {
  id: "data-deleted",
  texts: ["failed to purge snap file", "failed to purge wal file"],
  cause: "the data directory was deleted, moved or unmounted while etcd ran",
  remedy: "bring it back, or rebuild the member",
  liesIn: "data",
  explain: ({ evidence, member }) => ({
    clause: "its data directory has gone while it ran",
    what: `the data directory of ${member.name} was deleted, moved or unmounted while it ran`,
    remedies: unlessUnmounted(replaceData(evidence, member, { isEmpty: true })),
  }),
};

export const diskFailing: Ending = {
  id: "disk-failing",
  texts: ["read-only file system", "input/output error", "no locks available"],
  cause: "the file system is mounted read-only or has no locks, or its disk fails",
  remedy: "repair or mount it; if the disk is lost, give the member another disk or host",
  outranksSlowness: true,
  explain(ended) {
    const { evidence, member, event, start } = ended;
    if (event?.fields["error"] === "no locks")
      return {
        clause: "its file system has no file locks",
        what: `the file system of ${member.name} has no file locks, as NFS without its lock service`,
        remedies: [byHand`move its data directory to a local disk or a block volume`, start],
        restoreIsUseless: true,
      };
    const isReadOnly = /^read-only/i.test(event?.fields["error"] ?? "");
    if (isReadOnly && isWritable(ended)) return writableAgain(ended);
    const fault = isReadOnly ? "is read-only" : "fails with I/O errors";
    const repair = isReadOnly ? "repair a damaged file system, and mount it writable" : "repair the storage";
    const around = waysAround(evidence, member, diskThatIs("read-only", member));
    const replacing = replaceData(evidence, member, { isEmpty: true }).slice(0, 1);
    // A rebuild writes to the same place, so it needs another disk there.
    const onNewDisk = replacing.flatMap((remedy) => {
      const condition = ["the disk is lost", remedy.if ?? []].flat().join(" and ");
      return [onlyIf(condition, byHand`mount a new disk in its place`), onlyIf(condition, remedy)];
    });
    return {
      clause: `its file system ${fault}`,
      what: `the file system of ${member.name} ${fault}`,
      isOfPresent: isReadOnly && isMountedReadOnly(member),
      remedies: [
        byHand`look for errors of the disk with ${command("dmesg", "-T")} on its host; ${repair}`,
        start,
        ...(around.length > 0 ? around : onNewDisk),
      ],
    };
  },
};

const isMountedReadOnly = ({ host }: MemberEvidence): boolean =>
  host?.state === "reached" && (host.disk?.isReadOnly === true || host.walDisk?.isReadOnly === true);

function isWritable({ evidence, member }: Ended): boolean {
  const host = idleHostOf(evidence, member);
  return host?.disk?.isReadOnly === false && host.walDisk?.isReadOnly !== true;
}

const writableAgain = ({ member: { name }, start }: Ended): Reason => ({
  clause: "its file system was read-only for it, and is mounted writable now",
  what: `the file system of ${name} was read-only for it at its last start`,
  certainty: "likely",
  isOfPresent: true,
  signs: [`host of ${name}: its data is on a writable mount now`],
  remedies: startAgain(
    start,
    byHand`look for errors of the disk with ${command("dmesg", "-T")}, and for ProtectSystem or a read-only mount in its unit or pod`,
  ),
});

/** NFS may keep the lock of a process that has ended, so only a process that has the files open proves a second etcd. */
function lockedLog({ name, data }: MemberEvidence, start: Remedy): Reason {
  const holder = data?.holders?.[0];
  if (holder !== undefined)
    return {
      clause: "its data directory is in use by another etcd",
      what: `the data directory of ${name} is in use by another etcd`,
      signs: [`process ${holder} has its files open`],
      remedies: [byHand`stop process ${holder}`, start],
      restoreIsUseless: true,
    };
  const fault = "is locked: by another etcd, or on NFS by a stale lock";
  const release = byHand`make sure that no other machine uses the directory, and release the lock on the NFS server`;
  return {
    clause: `its data directory ${fault}`,
    what: `the data directory of ${name} ${fault}`,
    certainty: "likely",
    remedies: [onlyIf("another etcd uses it", byHand`stop that process`), onlyIf("it is on NFS", release), start],
    restoreIsUseless: true,
  };
}

export const dataDirectoryUnfit: Ending = {
  id: "data-directory-unfit",
  texts: ["invalid datadir", "without desired file permission", "file already locked"],
  cause:
    "the data directory has the files of something else, a mode that 3.4.10 refuses, a second etcd, or a stale lock on NFS",
  remedy: "give the member a directory of its own, with mode 700",
  explain: ({ member, event, start }) => {
    if (event?.fields["why"] === "already locked") return lockedLog(member, start);
    const directory = dataDirOf(member);
    const chmod = directory?.startsWith("/")
      ? byHand`on its host, run ${command("chmod", "700", directory)}`
      : byHand`give the directory the mode 700`;
    const faults: Readonly<Record<string, readonly [string, Remedy]>> = {
      "desired file permission": ["has another mode than 700, which this version demands", chmod],
      "not a directory": ["is a file, or lies below one", byHand`correct its data-dir, or what is mounted there`],
      "v2 http proxy": [
        "is that of a v2 proxy, which etcd has no more since 3.6",
        byHand`run the proxy with etcd 3.5; or, for a member, give it an empty directory`,
      ],
      "invalid datadir": [
        "has the files of a member and of a v2 proxy",
        byHand`move the subdirectory named "proxy" out of the data directory`,
      ],
    };
    const [fault, remedy] = faults[event?.fields["why"] ?? ""] ?? [
      "has other files in it",
      byHand`give the member an empty directory of its own`,
    ];
    return {
      clause: `its data directory ${fault}`,
      what: `the data directory of ${member.name} ${fault}`,
      remedies: [remedy, start],
      restoreIsUseless: true,
    };
  },
};

export const fileSystemUnfit: Ending = {
  id: "file-system-unfit",
  texts: ["cannot open database at", "failed to open database", "invalid argument", "errno 524"],
  cause: "the file system lacks mmap, locks, renames or fsync, as a share of a virtual machine or a network may",
  remedy: "move the data directory to a local disk or a block volume",
  explain: ({ member, start }) => ({
    clause: "its file system lacks mmap, locks, renames or fsync",
    what: `the file system of ${member.name} lacks mmap, locks, renames or fsync, as a share of a virtual machine or a network may`,
    certainty: "likely",
    remedies: [byHand`move its data directory to a local disk or a block volume`, start],
  }),
};
