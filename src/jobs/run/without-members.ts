import type { Connection } from "../../cluster-file/connection.ts";
import type { Context } from "../connect/context.ts";

/** A context reads its members once. The one that is returned lacks those without a place at these peer URLs. */
export function withoutMembersAt(context: Context, urls: readonly string[]): Context {
  function withoutRemoved<C extends Connection>(connection: C): C {
    const removed = (connection.others ?? []).filter(({ peerUrl }) => urls.includes(peerUrl));
    const stays = ({ name }: { readonly name: string }): boolean => !removed.some((one) => one.name === name);
    return { ...connection, members: connection.members.filter(stays), others: connection.others?.filter(stays) };
  }
  const readSpec: Context["readSpec"] = (how) => context.readSpec(how).then(withoutRemoved);
  return {
    ...context,
    readSpec,
    readConnection: () => context.readConnection().then(withoutRemoved),
    inConnection: (work) => context.inConnection((connection, world) => work(withoutRemoved(connection), world)),
    inApi: (work) => context.inApi((spec, api) => work(withoutRemoved(spec), api)),
    inWorld: async (needs, work) => context.inWorld({ ...needs, spec: needs.spec ?? (await readSpec()) }, work),
  };
}
