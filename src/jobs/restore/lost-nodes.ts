/** What the restore of a cluster of kubeadm needs in addition when nodes are lost. */
import { posix } from "node:path";
import { storeInterimLogin } from "../../adapters/pki/interim-login.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { contentOf } from "../../data/backup/control-plane-part.ts";
import { makeNode } from "./control-plane/make-node.ts";
import { savedControlPlane, withoutFilesAdvice, type SavedControlPlane } from "./control-plane/saved-control-plane.ts";
import { withNewNodes } from "./control-plane/survey-new-nodes.ts";
import type { Survey } from "../run/survey/survey.ts";
import type { BackupWorld, World } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import type { SourceChoice } from "../connect/snapshot/source-choice.ts";

export interface LostNodes {
  /** The world in which nodes can be made. */
  equip(world: World): World;
  closer(surveyed: Survey, world: World): Promise<Survey>;
  /** After the restore: replace an interim login by the copy of a node's. */
  conclude(): Promise<void>;
}

/** Makes sure that this machine has a login. The backup's files are read once, and only when they are needed. */
export async function lostNodes(context: Context, choice: SourceChoice): Promise<LostNodes> {
  let saved: Promise<SavedControlPlane> | undefined;
  const load = (world: BackupWorld): Promise<SavedControlPlane> => (saved ??= readSaved(world, choice));
  const isInterim = await context.inApi(async (spec, api) => {
    if (await api.authority.storedClient().then(() => true, falseWithoutLogin)) return false;
    await logInWith(spec, await load(api), api.clock.now());
    return true;
  });
  return {
    equip: (world) => ({
      ...world,
      nodeMaker: {
        etcdManifest: async () => (await load(world)).part.manifests["etcd"] ?? "",
        make: async (member) => makeNode(world.host(member.name), member, (await load(world)).part),
      },
    }),
    closer: (surveyed, world) => withNewNodes(surveyed, world, () => load(world)),
    async conclude() {
      if (!isInterim) return;
      // The interim login still works, and is replaced when it nears its end.
      await context.inWorld({ rereadLogin: true }, async () => undefined).catch(ignoreFailure);
    },
  };
}

async function readSaved(world: BackupWorld, { snapshot, backup }: SourceChoice): Promise<SavedControlPlane> {
  if (snapshot === undefined) return savedControlPlane(await world.backups(), backup);
  const message = "a snapshot file has no files of the control plane";
  throw new QuorateError("E_CONTROL_PLANE_FILES", message, { remedies: withoutFilesAdvice });
}

function falseWithoutLogin(error: unknown): false {
  if (error instanceof QuorateError && error.code === "E_TLS_FILE") return false;
  throw error;
}

function ignoreFailure(error: unknown): void {
  if (!(error instanceof QuorateError)) throw error;
}

function logInWith(spec: Spec, { part }: SavedControlPlane, now: number): Promise<void> {
  const textOf = (name: string): string => {
    const file = part.files.find(({ path }) => path === posix.join(part.pki, "etcd", name));
    return file === undefined ? "" : contentOf(file).toString();
  };
  return storeInterimLogin(spec, { cert: textOf("ca.crt"), key: textOf("ca.key") }, now);
}
