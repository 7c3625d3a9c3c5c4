/** Owners start etcd with scripts of these kinds. Each survives a restart of all members on their data. Pure. */
import type { Traits } from "./case.ts";
import { clientUrlOf, etcdctlFlags, peerUrlOf, type Layout } from "./settings.ts";

export const scripts = [
  "none",
  /** It only starts etcd. */
  "wrapper",
  /** It keeps `member_id` beside the data. Without that file, it removes its member and adds it again. */
  "member-id",
  /** It does the same with an empty file. */
  "marker",
  /** It keeps `member_id`, and runs `member update` with it at each restart. */
  "updates",
  /** It looks its ID up and must update its member, but only while two members are healthy. */
  "updates-if-healthy",
  /** It removes its member and adds it again when there is no database. */
  "needs-database",
  /** It does so when the member list does not have its name, which nobody can foresee from its files. */
  "asks-list",
] as const;

export type Script = (typeof scripts)[number];

export const keepsId = ({ script }: Traits): boolean => script === "member-id" || script === "updates";

export const joinsWhenEmpty = ({ script }: Traits): boolean =>
  ["member-id", "marker", "needs-database"].includes(script);

export const scriptPath = "/etc/etcd/start.sh";

const bodies: Readonly<Record<Exclude<Script, "none" | "wrapper">, string>> = {
  "member-id": `if [ ! -s "$data/member_id" ]; then
  join_if_known
  wait_for_id >"$data/member_id" &
fi`,
  marker: `test -e "$data/.joined" || {
  join_if_known
  (wait_for_id && touch "$data/.joined") &
}`,
  updates: `if [ -d "$data/member" ]; then
  id=$(cat "$data/member_id")
  ctl member update "$id" --peer-urls="$url" || true
else
  wait_for_id >"$data/member_id" &
fi`,
  "updates-if-healthy": `if [ -d "$data/member" ] && [ "$(ctl endpoint health 2>&1 | grep -c 'is healthy')" -ge 2 ]; then
  ctl member update "$(id_by "$url")" --peer-urls="$url"
fi`,
  "needs-database": '[ -f "$data/member/snap/db" ] || join_if_known',
  "asks-list": `if [ -d "$data/member" ] && list=$(ctl member list); then
  echo "$list" | grep -q ", $ETCD_NAME, " || join_again
fi`,
};

/** All but the wrapper need etcd's settings in variables. */
export function scriptOf(traits: Traits, layout: Layout, member: string): string {
  const { script, members } = traits;
  const start = 'exec /usr/local/bin/etcd "$@"\n';
  if (script === "none" || script === "wrapper") return `#!/bin/sh\n${start}`;
  const endpoints = Array.from({ length: members }, (_, index) => clientUrlOf(traits, layout, `etcd-${index}`));
  return `#!/bin/sh
set -e
data=$ETCD_DATA_DIR
url=${peerUrlOf(traits, layout, member)}
ctl() {
  etcdctl ${etcdctlFlags(traits, layout.tlsDirectory).join(" ")} --endpoints=${endpoints.join()} --command-timeout=2s "$@"
}
id_by() { ctl member list 2>/dev/null | grep ", $1, " | cut -d , -f 1 | grep .; }
wait_for_id() { until id_by "$ETCD_NAME"; do sleep 2; done; }
join_again() {
  if old=$(id_by "$ETCD_NAME" || id_by "$url"); then ctl member remove "$old"; fi
  added=$(ctl member add "$ETCD_NAME" --peer-urls="$url")
  rm -rf "$data/member" "\${ETCD_WAL_DIR:-$data/member}"
  echo "$added" | sed -n 's/^ETCD_/export &/p' >"$data/joined.env"
  . "$data/joined.env"
}
join_if_known() {
  if [ -d "$data/member" ] || ctl member list | grep -q ", $ETCD_NAME, $url, http"; then join_again; fi
}
${bodies[script]}
${start}`;
}
