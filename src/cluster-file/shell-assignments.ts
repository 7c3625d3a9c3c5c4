/** Finds the commands of a shell script that set variables, and tells which of them run only under a condition. */
import { forEachChild, parse, type Command, type SyntaxNode, type Word } from "unbash";
import { withLineFeeds } from "../base/files/user-text.ts";

export interface ShellWord {
  readonly text: string;
  readonly offset: number;
  /** 1-based. */
  readonly line: number;
}

/** Its text reaches from the name to the end of the line. */
export interface Assignment extends ShellWord {
  readonly name: string;
  /** One word, or those of an array; undefined when only a shell can tell. */
  readonly words: readonly Word[] | undefined;
  readonly isArray: boolean;
  /** `+=` */
  readonly appends: boolean;
  /** Its one word begins with the name and `=`, as in `export "X=a"`. */
  readonly isQuotedWhole: boolean;
  /** A later assignment fails. */
  readonly isReadOnly: boolean;
  /** The outermost word or operator on which it depends, such as `if` or `&&`; undefined when it always runs. */
  readonly under: ShellWord | undefined;
}

export interface Script {
  /** Of each variable, in the order of the script. */
  readonly assignments: ReadonlyMap<string, readonly Assignment[]>;
  /** What may set any variable, such as `source`, `eval` and `export $(…)`, and a syntax error. In their order. */
  readonly imports: readonly ShellWord[];
}

/** The text of such an entry of `imports`. */
export const syntaxError = "syntax error";

type Setting = Pick<Assignment, "name" | "offset"> &
  Partial<Pick<Assignment, "words" | "isArray" | "appends" | "isQuotedWhole" | "isReadOnly">>;

const importing: ReadonlySet<string> = new Set(["source", ".", "eval"]);
const declaring: ReadonlySet<string> = new Set(["export", "readonly", "declare", "typeset", "local"]);
/** They set or remove the variables that they name. */
const naming: ReadonlySet<string> = new Set(["unset", "read", "mapfile", "readarray", "getopts", "let"]);

/** They run the command that their first argument names. */
const wrapping: ReadonlySet<string> = new Set(["builtin", "command"]);

/** How each construct begins whose commands may run once, often or never. */
const openers: Partial<Record<SyntaxNode["type"], string>> = {
  If: "if",
  Case: "case",
  For: "for",
  ArithmeticFor: "for",
  Select: "select",
  Coproc: "coproc",
  BraceGroup: "{",
  Subshell: "(",
};

export function readScript(script: string): Script {
  const text = withLineFeeds(script.replace(/^\uFEFF/, ""));
  const parsed = parse(text);
  const lines = text.split("\n").flatMap((line, index) => Array<number>(line.length + 1).fill(index + 1));
  const wordAt = (offset: number, word: string): ShellWord => ({ text: word, offset, line: lines[offset] ?? 1 });
  const assignments = new Map<string, Assignment[]>();
  const imports: ShellWord[] = [];

  const functions = new Set<string>();
  /** What the bodies of functions set. It happens at each call, which may follow later assignments. */
  const inFunctions = { names: new Set<string>(), imports: false };
  /** A `return` or an `exit`, on which all later commands depend. */
  let end: ShellWord | undefined;

  function add(setting: Setting, { under, isInFunction }: Scope): void {
    const {
      name,
      offset,
      words,
      isArray = false,
      appends = false,
      isQuotedWhole = false,
      isReadOnly = false,
    } = setting;
    const [excerpt = ""] = text.slice(offset, offset + 200).split("\n");
    const earlier = assignments.get(name) ?? [];
    earlier.push({
      ...wordAt(offset, excerpt.trim()),
      name,
      words,
      isArray,
      appends,
      isQuotedWhole,
      isReadOnly,
      under: under ?? end,
    });
    assignments.set(name, earlier);
    if (isInFunction) inFunctions.names.add(name);
  }

  /** Notes what a command does besides its own assignments. */
  function follow(node: Command, scope: Scope): void {
    if (node.name === undefined) return;
    const word = wordAt(node.name.pos, node.name.text);
    const isCall = functions.has(node.name.value);
    const setsAny = setsUnknownNames(node) || (isCall && inFunctions.imports);
    if (setsAny && scope.isInFunction) inFunctions.imports = true;
    else if (setsAny) imports.push(word);
    if (scope.isInFunction) return;
    if (isCall) for (const name of inFunctions.names) add({ name, offset: word.offset }, { ...scope, under: word });
    // After an `exit` under a condition, nobody uses the variables.
    if (word.text === "return" || (word.text === "exit" && scope.under === undefined)) end ??= word;
  }

  function visit(node: SyntaxNode, outer: Scope): void {
    const opener = node.type === "While" ? node.kind : openers[node.type];
    const under = outer.under ?? (opener === undefined ? undefined : wordAt(node.pos, opener));
    const scope: Scope = {
      under,
      isAlone: node.type !== "Statement" || node.background !== true,
      isInFunction: outer.isInFunction || node.type === "Function",
    };
    if (node.type === "Function") functions.add(node.name.value);
    for (const name of setInPassing(node)) add({ name, offset: node.pos }, scope);
    if (node.type === "AndOr" || node.type === "Pipeline") {
      const [operator = ""] = node.operators;
      const joint = under ?? wordAt(text.indexOf(operator, node.commands[0]?.end), operator);
      for (const [index, command] of node.commands.entries())
        visit(command, { ...scope, under: index === 0 ? under : joint, isAlone: false });
      return;
    }
    // These run in a shell of their own.
    if (node.type === "CommandExpansion" || node.type === "ProcessSubstitution") return;
    forEachChild(node, (child) => visit(child, scope));
    if (node.type !== "Command") return;
    const isBroken = parsed.errors?.some(({ pos }) => pos >= node.pos && pos <= node.end) === true;
    for (const one of settingsOf(node)) add(outer.isAlone && !isBroken ? one : { ...one, words: undefined }, scope);
    follow(node, scope);
  }

  visit(parsed, { under: undefined, isAlone: true, isInFunction: false });
  // A shell stops at the error, and an open quote hides the lines after it.
  const errors = (parsed.errors ?? []).map(({ pos }) => wordAt(pos, syntaxError));
  return {
    assignments,
    imports: [...imports, ...errors.slice(0, 1).map((error) => ({ ...error, offset: text.length }))],
  };
}

/** Where a command stands. */
interface Scope extends Pick<Assignment, "under"> {
  /** It is neither in the background, nor joined to another command. */
  readonly isAlone: boolean;
  readonly isInFunction: boolean;
}

/** The variables that a loop, `${X:=a}` or arithmetic sets. */
function setInPassing(node: SyntaxNode): string[] {
  if (node.type === "For" || node.type === "Select") return [node.name.text];
  if (node.type === "ParameterExpansion")
    return node.operation?.type === "Default" && node.operation.operator.endsWith("=") ? [node.parameter] : [];
  const isAssigning = node.type === "ArithmeticBinary" && /^(?:[-+*/%&|^]|<<|>>)?=$/.test(node.operator);
  const isCounting = node.type === "ArithmeticUnary" && ["++", "--"].includes(node.operator);
  const target = isAssigning ? node.left : isCounting ? node.operand : undefined;
  return target?.type === "ArithmeticWord" ? [nameIn(target.value)] : [];
}

/** The name with which a word such as `X[1]` or `X=a` begins; "" where it begins otherwise. */
const nameIn = (word: string): string => /^[A-Za-z_]\w*(?=$|[[=+-])/.exec(word)?.[0] ?? "";

const optionsOf = ({ args }: Command): string =>
  args.flatMap((arg) => (arg.type === "Word" && arg.value.startsWith("-") ? [arg.value] : [])).join("");

/** Whether only a shell can tell which variables the command sets. */
function setsUnknownNames(command: Command): boolean {
  const [name = "", ...words] = [command.name, ...command.args].flatMap((one) =>
    one?.type === "Word" ? [one.value] : [],
  );
  const isDynamic = (word = ""): boolean => /[$`]/.test(word) && nameIn(word) === "";
  if (wrapping.has(name)) return [importing, declaring, naming].some((names) => names.has(words[0] ?? ""));
  if (name === "printf") return words[0] === "-v" && isDynamic(words[1]);
  if (name === "unset") return words.some((word) => isDynamic(word));
  if (!declaring.has(name)) return importing.has(name);
  // With -n, an assignment to one variable sets another.
  return words.some((word) => isDynamic(word)) || (name !== "export" && optionsOf(command).includes("n"));
}

function settingsOf(command: Command): Setting[] {
  const { name, prefix, args } = command;
  const words = args.filter((arg) => arg.type === "Word");
  if (name && naming.has(name.value))
    return args.map((arg) => ({ name: arg.type === "Word" ? nameIn(arg.value) : arg.name, offset: name.pos }));
  if (name?.value === "printf" && words[0]?.value === "-v")
    return [{ name: nameIn(words[1]?.value ?? ""), offset: name.pos }];
  const declares = name !== undefined && declaring.has(name.value);
  const options = declares ? optionsOf(command) : "";
  const isReadOnly = name?.value === "readonly" || options.includes("r");
  // These options change a value as it is assigned.
  const isPlain = !/[Ailu]/.test(options);
  const nodes = name === undefined ? prefix : declares ? args : [...prefix, name, ...args.slice(0, 1)];
  const isSetting = (node: (typeof nodes)[number]): boolean =>
    declares && node.type === "Word" && /^[A-Za-z_]\w*(?:\[.*\])?\+?=/.test(node.value);
  const lastWord = nodes.findLastIndex((node) => node.type === "Word" && !isSetting(node));
  return nodes.flatMap((node, index): Setting[] => {
    const next = nodes[index + 1];
    // A word after it is a command that alone gets the value, or the rest of a value that lacks its quotes.
    const isWhole = isPlain && index > lastWord;
    if (node.type === "Word" && isSetting(node)) {
      const isText = isWhole && /^(["'])\w+=(?!\()[^"']*\1$/.test(node.text);
      return [
        {
          name: nameIn(node.value),
          offset: node.pos,
          words: isText ? [node] : undefined,
          isQuotedWhole: true,
          isReadOnly,
        },
      ];
    }
    if (node.type === "Word")
      return next?.type === "Word" && next.text.startsWith("=") ? [{ name: node.text, offset: node.pos }] : [];
    if (node.type !== "Assignment") return [];
    const { value } = node;
    const isArray = value.type === "ArrayValue";
    const elements = isArray ? value.elements : [value];
    return [
      {
        name: node.name,
        offset: node.pos,
        words: isWhole && node.index === undefined ? elements : undefined,
        isArray,
        appends: node.append === true,
        isReadOnly,
      },
    ];
  });
}
