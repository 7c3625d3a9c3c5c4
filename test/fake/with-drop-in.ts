/** What an operator does with `systemctl edit` on a fake machine. */
import type { FakeMachine } from "./fake-machine.ts";

export const dropInPath = "/etc/systemd/system/etcd.service.d/override.conf";

export function addDropIn({ files, supervisor }: FakeMachine, ...lines: readonly string[]): void {
  files.makeParents(dropInPath);
  files.write(dropInPath, ["[Service]", ...lines, ""].join("\n"), { mode: "0644", owner: "root", group: "root" });
  supervisor.reload();
}

/** @param edit gets the line ExecStart= of the unit */
export function replaceCommand(machine: FakeMachine, edit: (line: string) => string): void {
  const [line = ""] = /^ExecStart=.*$/m.exec(machine.files.text(machine.member.paths.unit) ?? "") ?? [];
  addDropIn(machine, "ExecStart=", edit(line));
}

export function removeDropIn({ files, supervisor }: FakeMachine): void {
  files.remove(dropInPath);
  supervisor.reload();
}

export function restartByHand({ supervisor, member }: FakeMachine): void {
  supervisor.stop();
  supervisor.start(member.unit);
}
