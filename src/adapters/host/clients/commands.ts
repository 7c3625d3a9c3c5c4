/** The commands for the actions of actions.ts. */
import type { Command } from "../commands/command.ts";
import { quote, quoteOptionalPath, quotePath, quoteUnit } from "../quote.ts";
import { randomBytes } from "node:crypto";
import { programOf, type ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import { kubeadmPaths } from "../../../cluster-file/kubeadm.ts";
import { Sections, sectionsOf } from "../observe/observe-sections.ts";
import { controlPlaneControls } from "../places/static-pod/controls.ts";
import { controlPlaneArguments } from "../places/static-pod/manifests.ts";
import { textOfCall } from "../script-call.ts";
import { shellScript, type Argument } from "../shell-script.ts";
import type { ClientAction } from "./actions.ts";
import { addressesIn, clientFilesIn, clientProcessIn, endpointAnswersIn } from "./parse.ts";

const script = (name: string, ...args: readonly Argument[]): string => shellScript(`host/clients/${name}.sh`, args);

/** The scripts of stacked nodes find the control plane's manifests beside that of etcd. */
const stackedNode = { unitPath: kubeadmPaths.manifest };

/** Milliseconds: systemd gives a unit 90 s to stop. */
const controlTimeoutMs = 180_000;

export function clientCommand(action: ClientAction): Command {
  switch (action.do) {
    case "observe-client":
      return inSections(
        `observe ${action.client.kind}`,
        observingScripts(action.client, action.memberUnits ?? []),
        (sections) => action.answer(clientProcessIn(sections, action.client)),
      );
    case "observe-client-files": {
      const paths = action.paths.map(quotePath);
      const scripts = [script("observe-files", ...paths), shellScript("host/observe/scripts/certificates.sh", paths)];
      return inSections("read the client's certificates", scripts, (sections) =>
        action.answer(clientFilesIn(sections, action.paths)),
      );
    }
    case "read-addresses":
      return {
        intent: "read the addresses of the client's host",
        script: script("read-addresses", ...action.names.map(quote)),
        answer: (text) => action.answer(addressesIn(text, action.names)),
      };
    case "ask-endpoints": {
      const { ca, cert, key } = action.tls;
      const requests = action.urls.flatMap((url) => [url, action.identified.includes(url) ? "metrics" : "version"]);
      return {
        intent: "ask the client's endpoints",
        script: script("ask-endpoints", ...[ca, cert, key].map(quoteOptionalPath), ...requests.map(quote)),
        answer: (text) => action.answer(endpointAnswersIn(text, action.urls)),
      };
    }
    case "keep-client-files":
    case "return-client-files": {
      const direction = action.do === "keep-client-files" ? "keep" : "return";
      const paths = [action.client.paths.previous, ...action.paths].map(quotePath);
      return { intent: `${direction} the old files`, script: script("old-files", quote(direction), ...paths) };
    }
    case "restart-client":
      return control("restart", action.client, action.dependents);
    case "pause-client":
      return control("pause", action.client);
    case "resume-client":
      return control("resume", action.client);
    case "replace-config-map": {
      const path = `/data/${action.entry}`;
      const patch = [
        { op: "test", path, value: action.from },
        { op: "replace", path, value: action.to },
      ];
      return {
        intent: `write the ConfigMap ${action.name}`,
        script: script("patch-config-map", quote(action.server), quote(action.name)),
        payload: async () => Buffer.from(JSON.stringify(patch)),
      };
    }
  }
}

function inSections(intent: string, scripts: readonly string[], answer: (sections: Sections) => void): Command {
  const nonce = randomBytes(12).toString("hex");
  const begin = shellScript("host/observe/scripts/begin.sh", [quote(nonce)]);
  return {
    intent,
    script: [begin, ...scripts, shellScript("host/observe/scripts/end.sh")].join("\n"),
    answerBytes: (bytes) => answer(new Sections(sectionsOf(Buffer.from(bytes), nonce))),
  };
}

const pauseNoteOf = ({ paths, kind }: ListedClient): string => quotePath(`${paths.directory}/${kind}.paused`);

function observingScripts(client: ListedClient, memberUnits: readonly string[]): string[] {
  if (client.unit !== undefined)
    return [
      script(
        "observe-unit",
        quoteUnit(client.unit),
        pauseNoteOf(client),
        quote(programOf(client)),
        quotePath(client.paths.directory),
        ...memberUnits.map(quoteUnit),
      ),
    ];
  const pods = controlPlaneArguments(stackedNode.unitPath);
  return [script("observe-pod", ...pods), shellScript("host/places/static-pod/observe-control-plane.sh", pods)];
}

function control(
  verb: "restart" | "pause" | "resume",
  client: ListedClient,
  dependents: readonly string[] = [],
): Command {
  const common = { intent: `${verb} ${client.kind}`, timeoutMs: controlTimeoutMs };
  if (client.unit !== undefined) {
    const args = [quote(verb), quoteUnit(client.unit), pauseNoteOf(client), ...dependents.map(quote)];
    return { ...common, script: script("control-unit", ...args) };
  }
  if (verb === "restart")
    return { ...common, script: script("restart-pod", ...controlPlaneArguments(stackedNode.unitPath)) };
  const call = verb === "pause" ? controlPlaneControls.stop(stackedNode) : controlPlaneControls.start(stackedNode);
  return { ...common, script: textOfCall(call) };
}
