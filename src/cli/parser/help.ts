/** `--help` has a command's own usual options, and names the others. `--help-all` explains all of them. */
import { Help, type Command, type HelpConfiguration, type Option } from "commander";
import { AccessOption, accessOptions } from "../connection/flags.ts";
import { examples, headings, helpWidth, isRare, notes } from "../verb.ts";

const isUnder = ({ helpGroupHeading }: Option, heading: string): boolean => helpGroupHeading === `${heading}:`;

const isOnlyNamed = (option: Option): boolean =>
  isRare(option) || isUnder(option, headings.passwords) || isUnder(option, headings.backups);

const isExplained = (option: Option): boolean => !(option instanceof AccessOption) && !isOnlyNamed(option);

export const fullHelp: HelpConfiguration = {
  showGlobalOptions: true,
  minWidthToWrap: 20,
  subcommandTerm: (command) => `${command.name()}${command.usage().replace("[options]", "")}`,
};

export const shortHelp: HelpConfiguration = {
  ...fullHelp,
  showGlobalOptions: false,
  visibleOptions: ({ options }) => options.filter(isExplained),
  formatHelp: (command, helper) =>
    `${Help.prototype.formatHelp.call(helper, command, helper)}\n${helper.boxWrap(others(command), helpWidth)}\n`,
};

function others({ options }: Command): string {
  const named = options.filter((option) => isOnlyNamed(option)).map(({ flags }) => /--[\w-]+/.exec(flags)?.[0]);
  const places = options.flatMap((option) =>
    option instanceof AccessOption && ["endpoints", "ssh", "kube", "container"].includes(option.name())
      ? [option.long]
      : [],
  );
  return [
    `--help-all also explains ${[...named, "--file", "--json"].join(", ")} and --verbose.`,
    ...(places.length === 0 ? [] : [`\`quorate help connect\` explains ${places.join(", ")}.`]),
  ].join("\n");
}

/** `quorate help connect` is the help of a command that has only the options which name a cluster. */
export function declareConnectTopic(program: Command): void {
  const topic = program.command("connect").configureHelp({
    ...fullHelp,
    showGlobalOptions: false,
    commandUsage: () => "quorate COMMAND [options]",
    visibleOptions: ({ options }) => [...options],
  });
  topic.description(
    "These options name the cluster of a command. Without them, quorate takes the file of --file or QUORATE_FILE, " +
      "cluster.yaml, the ETCDCTL_* variables, or the etcd of this machine, in this order.",
  );
  examples(topic, [
    ["quorate status --endpoints 10.0.0.1:2379", "any etcd"],
    ["quorate recover --ssh a --ssh b --ssh c", "a repair needs the hosts"],
    ["quorate backup --kube shop", "a StatefulSet in this namespace"],
  ]);
  for (const option of accessOptions()) topic.addOption(option);
  notes(topic, "`quorate COMMAND --help-all` shows which of them a command takes.");
}
