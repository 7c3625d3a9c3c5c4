/**
 * A claim without its volume is written all the same. It becomes `Lost`, and its pods wait; without it, a StatefulSet
 * would start them on a new, empty volume.
 */
import { advised } from "../../../base/errors/instructions.ts";
import { adviceWord, byHand } from "../../../base/errors/advice.ts";
import { printCommand } from "../../keys/origin-command.ts";
import { textAt } from "../json.ts";
import { keyOf } from "../object-key.ts";
import { deletionOf, readItem, uidOf, type Item, type Sides } from "./item.ts";

/** Also judges the claims that exist, since an earlier run may have written them. */
export async function checkVolumes(items: readonly Item[], present: readonly Item[], sides: Sides): Promise<void> {
  const { root, source, living } = sides;
  for (const item of items) {
    if (item.resource !== "persistentvolumeclaims" || item.action === "leave-out") continue;
    const claim = present.find(({ key }) => key === item.key) ?? item;
    const name = textAt(claim.json, "spec", "volumeName");
    if (name === "" || !["Bound", "Lost"].includes(textAt(claim.json, "status", "phase"))) continue;
    const key = keyOf(root, { resource: "persistentvolumes", namespace: undefined, name });
    const volume = await readItem(living, root, key);
    const loss = lossOf(claim, name, volume);
    if (loss === undefined) continue;
    const deletion = `kubectl -n ${adviceWord(item.namespace ?? "")} delete pvc ${adviceWord(item.name)}`;
    const anew = `for a new, empty volume, run \`${deletion}\` and create the claim again`;
    const stored = volume === undefined ? await source.get(key) : undefined;
    const print = stored && (await printCommand(source, stored, "-o", "yaml"));
    const again =
      print &&
      byHand`if the storage still exists, pipe the output of ${print} into \`kubectl apply -f -\`; or, ${anew}`;
    item.notes.push(loss);
    item.shortfall = {
      message: `the claim ${item.name} is Lost, and its pods cannot start: ${loss}`,
      ...(again === undefined ? { next: anew } : advised(again)),
    };
  }
}

function lossOf(claim: Item, name: string, volume: Item | undefined): string | undefined {
  if (volume === undefined || deletionOf(volume) !== "")
    return `its volume ${name} is gone, and etcd has none of its data`;
  const holder = textAt(volume.json, "spec", "claimRef", "uid");
  return holder === "" || holder === uidOf(claim) ? undefined : `its volume ${name} belongs to another claim now`;
}
