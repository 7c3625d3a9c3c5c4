/** Tells another cluster's data from the cluster's own. In doubt it is its own, which lets no former user back in. */
import { ifEtcdFails } from "../../adapters/etcd/cluster.ts";
import { everyone } from "../../cluster-file/spec.ts";
import { identityInManifest } from "../../data/backup/succession.ts";
import { evidenceOf } from "../../data/lineage/collect.ts";
import { compareRestored } from "../../data/lineage/compare.ts";
import type { DataIdentity } from "../../data/lineage/identity.ts";
import { peerUrlsIn, withKeysIn } from "../../data/salvage/snapshot-origin.ts";
import type { AuthData } from "../../data/salvage/stored-users.ts";
import { servingIn, servingUrl } from "../../engine/observe/observation.ts";
import { latestRestore } from "../../engine/observe/restore-record.ts";
import { identityOfKeys } from "../keys/cluster-past.ts";
import type { AuthSearch } from "./present-auth.ts";
import type { FetchedSnapshot } from "./restore-source.ts";

const deadlineMs = 10_000;

/** @param present the users of the cluster, if they were read @throws RangeError for damaged data */
export async function isOfOtherCluster(search: AuthSearch, present: AuthData | undefined): Promise<boolean> {
  if (search.fetched.isOfOtherCluster === false || isRecorded(search) || hadPeerUrl(search)) return false;
  return !(await sharesHash(search, present)) && !(await isContinued(search));
}

function isRecorded({ surveyed: { spec, observation, formed }, fetched }: AuthSearch): boolean {
  const earlier = latestRestore(spec, observation)?.record;
  const served = servingIn(observation.etcd).map(({ status }) => status.clusterId);
  const ids = [formed?.clusterId, earlier?.clusterId, earlier?.replaces, ...served];
  if (fetched.clusterId !== undefined && ids.includes(fetched.clusterId)) return true;
  return fetched.name !== undefined && [earlier?.backup, formed?.restored?.backup].includes(fetched.name);
}

/** Data without a member list may have had any. */
function hadPeerUrl({ surveyed: { spec }, fetched }: AuthSearch): boolean {
  const urls = peerUrlsIn(fetched.file);
  return urls.length === 0 || everyone(spec).some(({ peer }) => urls.includes(peer.url));
}

/** Each hash has a random salt. */
async function sharesHash({ stored, world }: AuthSearch, present: AuthData | undefined): Promise<boolean> {
  const hashesIn = (data: AuthData | undefined): string[] =>
    Array.from(data?.users.values() ?? [], ({ password }) => Buffer.from(password).toString("base64"));
  const recorded = Array.from((await world.passwords.changes()).values(), ({ hash }) => hash);
  const known = new Set([...hashesIn(present), ...recorded]);
  return hashesIn(stored).some((hash) => hash !== "" && known.has(hash));
}

async function isContinued({ surveyed: { spec, observation }, world, fetched }: AuthSearch): Promise<boolean> {
  const member = everyone(spec).find(({ name }) => observation.etcd[name]?.state === "serving");
  if (member === undefined) return false;
  const api = world.cluster.member(servingUrl(observation, member));
  const live = await evidenceOf(api, deadlineMs).catch(ifEtcdFails(undefined));
  if (live?.sample === undefined || live.sample.anchors.length === 0) return false;
  return (
    compareRestored(await identityOf(fetched), { ...live, revision: live.sample.revision }).relation === "continues"
  );
}

const identityOf = async ({ manifest, file }: FetchedSnapshot): Promise<DataIdentity> =>
  manifest === undefined ? withKeysIn(file, identityOfKeys) : identityInManifest(manifest);
