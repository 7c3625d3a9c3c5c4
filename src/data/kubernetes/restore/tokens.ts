/** Kubernetes deletes the Secret with a ServiceAccount's token unless that very account exists. */
import { textAt } from "../json.ts";
import { giveUp, isRestored, uidOf, type Item } from "./item.ts";

const annotationOf = ({ json }: Item, field: "name" | "uid"): string =>
  textAt(json, "metadata", "annotations", `kubernetes.io/service-account.${field}`);

const isToken = ({ resource, json }: Item): boolean =>
  resource === "secrets" && textAt(json, "type") === "kubernetes.io/service-account-token";

/** The account among these objects that a token names; undefined also for any other object. */
export const accountOf = (token: Item, items: readonly Item[]): Item | undefined =>
  isToken(token)
    ? items.find(({ resource, name }) => resource === "serviceaccounts" && name === annotationOf(token, "name"))
    : undefined;

/** @param present the objects that the cluster has in the namespace */
export function leaveOutVoidTokens(items: readonly Item[], present: readonly Item[]): void {
  const accounts = [...present, ...items.filter(isRestored)].filter(({ resource }) => resource === "serviceaccounts");
  for (const token of items.filter((item) => isRestored(item) && isToken(item))) {
    const account = accountOf(token, accounts);
    const name = annotationOf(token, "name");
    const uid = annotationOf(token, "uid");
    const next = `create a new token for ${name}, and give it to the clients`;
    if (account === undefined) giveUp(token, `its ServiceAccount ${name} does not come back`, next);
    else if (account.json !== undefined && uid !== "" && uid !== uidOf(account))
      giveUp(token, `its ServiceAccount ${name} was created again, which makes the token invalid`, next);
  }
}
