/** The commands for the actions of actions.ts. */
import { posix } from "node:path";
import { sha256Of } from "../../../base/files/digest.ts";
import type { Command } from "../commands/command.ts";
import { quote, quoteMode, quoteOwnPath, quotePath } from "../quote.ts";
import { shellScript, type Argument } from "../shell-script.ts";
import { stoppedManifest } from "../places/static-pod/manifests.ts";
import type { FoundFile, KubeadmAction, NodePrograms } from "./actions.ts";

const script = (name: string, ...args: readonly Argument[]): string => shellScript(`host/kubeadm/${name}.sh`, args);

/** Milliseconds: kubeadm makes a dozen RSA keys, and waits for kubelet and the controller manager. */
const kubeadmTimeoutMs = 600_000;

export function kubeadmCommand(action: KubeadmAction): Command {
  switch (action.do) {
    case "find-files":
      return {
        intent: `list ${action.path}`,
        script: script("find-files", quotePath(action.path), action.most),
        answer: (text) => action.answer(filesIn(text)),
      };
    case "read-bytes":
      return {
        intent: `read ${action.path}`,
        script: script("read-bytes", quotePath(action.path)),
        answerBytes: (bytes) => action.answer(bytes.length === 0 ? undefined : bytes.subarray(1)),
      };
    case "read-config-map":
      return {
        intent: `read the ConfigMap ${action.name}`,
        script: script("read-config-map", ...[action.server, action.name, action.entry].map(quote)),
        answer: action.answer,
      };
    case "find-node-programs":
      return {
        intent: "look for kubeadm",
        script: script("find-programs"),
        answer: (text) => action.answer(programsIn(text)),
      };
    case "add-file":
      return {
        intent: `write ${action.path}`,
        script: script("add-file", quotePath(action.path), quoteMode(action.mode), quote(sha256Of(action.bytes))),
        payload: async () => action.bytes,
      };
    case "prepare-node": {
      const folders = [action.manifest, stoppedManifest(action.manifest)].map((path) => posix.dirname(path));
      const places = [action.folder, ...folders].map(quoteOwnPath);
      const words = [posix.basename(action.manifest), action.server].map(quote);
      return {
        intent: "make the node with kubeadm",
        script: script("prepare-node", ...places, ...words, ...action.mounted.map(quotePath)),
        timeoutMs: kubeadmTimeoutMs,
      };
    }
    case "register-node":
      return {
        intent: "register the node with kubeadm",
        script: script("register-node", quoteOwnPath(action.folder)),
        timeoutMs: kubeadmTimeoutMs,
      };
  }
}

const filesIn = (text: string): FoundFile[] =>
  text.split("\0").flatMap((line): FoundFile[] => {
    const [, mode, size, path] = /^([0-7]{1,4}) (\d+) (\/.*)$/.exec(line) ?? [];
    if (mode === undefined || path === undefined) return [];
    return [{ path, mode: mode.padStart(3, "0").slice(-3), size: Number(size) }];
  });

const programsIn = (text: string): NodePrograms => ({
  kubeadm: /^kubeadm (v\d+\.\d+\.\d+)/m.exec(text)?.[1],
  missing: [...text.matchAll(/^missing (\w+)$/gm)].map(([, name = ""]) => name),
});
