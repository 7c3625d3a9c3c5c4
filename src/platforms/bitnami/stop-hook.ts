/** What the command of a preStop hook is known to do. Pure. */

const removingHooks: readonly string[] = ["/opt/bitnami/scripts/etcd/prestop.sh", "/scripts/prestop-hook.sh"];

/** Such a hook sends the output of `member remove` here, so a directory of this name keeps that from running. */
export const removalNote = "/bitnami/etcd/member_removal.log";

export const isRemovingHook = (command: readonly string[] = []): boolean => removingHooks.includes(command.join(" "));

export const onlySleeps = (command: readonly string[] = []): boolean =>
  /^(?:(?:\S*\/)?(?:ba)?sh -c )?(?:\S*\/)?sleep [\d.]+s?$/.test(command.join(" "));
