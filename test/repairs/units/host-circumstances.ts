/** Gives a host the circumstances of a case. `wipe.sh` undoes what is on its disk. */
import { must } from "../../lab/execute.ts";
import type { LabHost } from "../../lab/host.ts";
import { imageLoader } from "../../lab/images.ts";
import type { Traits } from "../case.ts";
import { imageOf } from "../containers/image.ts";

export async function applyCircumstances(host: LabHost, traits: Traits): Promise<void> {
  const sshd = [
    ...(traits.forwarding === "disabled" ? ["DisableForwarding yes"] : []),
    ...(traits.tools === "elsewhere" ? ["SetEnv PATH=/opt/tools:/usr/bin"] : []),
  ];
  if (sshd.length > 0)
    await host.must("cat >/etc/ssh/sshd_config.d/case.conf && systemctl reload ssh", { input: `${sshd.join("\n")}\n` });
  if (traits.runs === "detached") await imageLoader(host, "docker load")(imageOf(traits));
  if (traits.tools === "elsewhere") await host.must("mkdir -p /opt/tools && mv /usr/bin/head /opt/tools/");
  if (traits.dataOwner === "other") await host.must("chown daemon /var/lib/etcd && chmod 770 /var/lib/etcd");
}

export const inNetworkOf = (host: LabHost): string[] => ["nsenter", `--target=${host.init}`, "--net"];

const noLimit = "table inet logins\ndelete table inet logins\n";
const limit = `table inet logins {
  chain input {
    type filter hook input priority 0
    tcp dport 22 tcp flags == syn limit rate over 2/minute burst 5 packets reject with tcp reset
  }
}
`;

/** The count begins anew, as it would while a person reads the last command's output. */
export async function setLoginLimit(hosts: readonly LabHost[], isLimited: boolean): Promise<void> {
  const input = isLimited ? noLimit + limit : noLimit;
  await Promise.all(hosts.map((host) => must([...inNetworkOf(host), "nft", "-f", "-"], { input })));
}
