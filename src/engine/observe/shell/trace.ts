/**
 * Lists the commands that a start may run, through shells, functions and other scripts. Nothing is executed: the result of
 * a program is unknown, so both of its branches are followed. Pure.
 */
import { posix } from "node:path";
import { parse, type Assignment, type Command as SimpleCommand } from "unbash";
import { unknown, type Command } from "../flags.ts";
import { runBuiltin, withOptions } from "./builtins.ts";
import type { FileAt } from "./conditions.ts";
import { Flow, type Commands, type Scope, type ShellNode } from "./flow.ts";
import { runOnHealth, type SupposedHealth } from "./health.ts";
import { afterLaunchers, isShell, looksLikeScript, shellCallOf, startsEtcd } from "./programs.ts";
import {
  anyOf,
  isKnown,
  mapOutcome,
  outcomeOf,
  withOutput,
  withVariable,
  type Outcome,
  type ShellState,
} from "./state.ts";
import { fieldsOf, textOf, valueOf, type Expanding } from "./words.ts";

export interface Surroundings {
  /** The texts of scripts, by the word that names each. */
  readonly scripts?: ReadonlyMap<string, string>;
  readonly fileAt?: FileAt;
  readonly health?: SupposedHealth;
  /** These commands are taken to fail. */
  readonly fails?: (words: readonly string[]) => boolean;
}

export interface Trace {
  readonly commands: readonly Command[];
  /** The start may run these scripts, whose text was not given. */
  readonly unread: readonly string[];
  /** The start looks at these files, or writes them. */
  readonly paths: readonly string[];
  /** After a command that is taken to fail, etcd may still start, or the script may end with success. */
  readonly survivesFailure: boolean;
  /** A script has a syntax error, or is beyond the limits. */
  readonly isCut: boolean;
}

const mostNodes = 20_000;
const mostDepth = 200;
const mostWords = 1_000;

export function traceStart({ arguments: words, environment }: Command, surroundings: Surroundings = {}): Trace {
  const tracer = new Tracer(surroundings);
  const state = { variables: environment, args: [], output: "", exitsOnError: false, isPastFailure: false };
  const outcome = tracer.launch(words, state, { exits: [], returns: [], breaks: [], isCondition: false, depth: 0 });
  return tracer.result(outcome);
}

class Tracer implements Commands {
  readonly functions = new Map<string, ShellNode>();
  readonly #flow = new Flow(this);
  readonly #commands: Command[] = [];
  readonly #unread = new Set<string>();
  readonly #asked = new Set<string>();
  readonly #written = new Set<string>();
  #nodes = 0;
  #isCut = false;
  #startsPastFailure = false;
  private readonly surroundings: Surroundings;

  constructor(surroundings: Surroundings) {
    this.surroundings = surroundings;
  }

  result({ ok }: Outcome): Trace {
    const survivesFailure = this.#startsPastFailure || ok?.isPastFailure === true;
    const paths = [...new Set([...this.#asked, ...this.#written])].filter(isKnown);
    return { commands: this.#commands, unread: [...this.#unread], paths, survivesFailure, isCut: this.#isCut };
  }

  readonly fileAt: FileAt = (word) => {
    if (!word.startsWith("/") || !isKnown(word)) return undefined;
    const path = posix.resolve(word);
    this.#asked.add(path);
    const file = this.surroundings.fileAt?.(path);
    if (!this.#written.has(path)) return file;
    return file?.kind === "file" ? { kind: "file", text: unknown } : undefined;
  };

  mayGoOn({ depth }: Scope): boolean {
    this.#nodes += 1;
    const isWithinLimits = this.#nodes <= mostNodes && depth <= mostDepth;
    this.#isCut ||= !isWithinLimits;
    return isWithinLimits;
  }

  unrecorded<T>(work: () => T): T {
    const { length } = this.#commands;
    const result = work();
    this.#commands.length = length;
    return result;
  }

  run(command: SimpleCommand, before: ShellState, scope: Scope): Outcome {
    let state = before;
    const assign = (name: string, value: string): void => void (state = withVariable(state, name, value));
    const expanding = (): Expanding => this.#flow.expanding(state, scope, assign);
    const words = [command.name ?? [], command.args]
      .flat()
      .flatMap((word) => (word.type === "Word" ? fieldsOf(word, expanding()) : []))
      .slice(0, mostWords);
    const assignments = [...command.prefix, ...command.args].filter((one) => one.type === "Assignment");
    for (const assignment of assignments) assign(assignment.name, valueOf(assignment, expanding()));
    const isOutputTaken = this.#redirect(command, expanding());
    if (words.length > 0) {
      const outcome = this.#call(words, state, scope);
      return isOutputTaken ? mapOutcome(outcome, (after) => ({ ...after, output: before.output })) : outcome;
    }
    // `$(<FILE)` prints the file.
    if (assignments.length === 0 && !isOutputTaken) return outcomeOf(withOutput(state, unknown), undefined);
    return outcomeOf(state, assignments.some(runsCommand) ? undefined : true);
  }

  /** @returns whether the standard output goes elsewhere */
  #redirect({ redirects }: SimpleCommand, expanding: Expanding): boolean {
    const outputs = redirects.filter((one) => one.type === "Redirect").filter((one) => one.operator.includes(">"));
    for (const { target } of outputs) if (target) this.#written.add(posix.normalize(textOf(target, expanding)));
    return outputs.some(({ descriptor }) => descriptor?.type !== "FileDescriptor" || descriptor.value === 1);
  }

  #call(words: readonly string[], state: ShellState, scope: Scope): Outcome {
    const [name = "", ...args] = words;
    const [first = unknown] = args;
    const leave = (to: Outcome[], outcome: Outcome): Outcome => {
      to.push(outcome);
      return {};
    };
    const body = this.functions.get(name);
    if (body !== undefined)
      return mapOutcome(this.#untilReturn(body, { ...state, args }, scope), (after) => ({
        ...after,
        args: state.args,
      }));
    switch (name) {
      case "exit":
      case "return":
        return leave(
          name === "exit" ? scope.exits : scope.returns,
          outcomeOf(state, isKnown(first) ? first === "0" : undefined),
        );
      case "break":
      case "continue":
        return leave(scope.breaks, { ok: state });
      case "exec":
        return args.length === 0 ? { ok: state } : leave(scope.exits, this.launch(args, state, scope));
      case "eval":
        return this.#flow.follow(this.#parsed(args.join(" ")), state, scope);
      case ".":
      case "source": {
        const text = this.#scriptAt(first);
        return text === undefined ? outcomeOf(state, undefined) : this.#untilReturn(this.#parsed(text), state, scope);
      }
      default:
        return runBuiltin(words, state, this.fileAt) ?? this.launch(words, state, scope);
    }
  }

  #untilReturn(body: ShellNode, state: ShellState, scope: Scope): Outcome {
    const returns: Outcome[] = [];
    const last = this.#flow.follow(body, state, { ...scope, returns });
    return anyOf(last, ...returns);
  }

  /** Starts a program. No way leads past etcd, which runs until its member is stopped. */
  launch(given: readonly string[], state: ShellState, scope: Scope): Outcome {
    const { arguments: words, environment } = afterLaunchers({ arguments: given, environment: state.variables });
    const [program = "", ...args] = words;
    const call = shellCallOf(isShell(program) ? args : words);
    const isScript = call !== undefined && (isShell(program) || looksLikeScript(program));
    const text = isScript ? this.#textOf(call.script, call.isInline) : undefined;
    if (call !== undefined && text !== undefined) {
      const options = [...call.options, /^#!\S+ +(-\w+)/.exec(text)?.[1] ?? ""];
      const named = withVariable({ ...state, variables: environment }, "0", call.isInline ? program : call.script);
      const start = withOptions({ ...named, args: call.args, exitsOnError: false }, options);
      return this.#flow.inSubshell(this.#parsed(text), state, { ...scope, isCondition: false }, start);
    }
    this.#commands.push({ arguments: words, environment });
    this.#startsPastFailure ||= state.isPastFailure && startsEtcd(words);
    if (/^(?:touch|tee)$/.test(program)) for (const path of args) this.#written.add(posix.normalize(path));
    if (this.surroundings.fails?.(words) === true) return { failed: { ...state, isPastFailure: true } };
    if (startsEtcd(words)) return {};
    const { health } = this.surroundings;
    return (
      (health && runOnHealth(words, state, scope.input ?? unknown, health)) ??
      outcomeOf(withOutput(state, unknown), undefined)
    );
  }

  #textOf(script: string, isInline: boolean): string | undefined {
    return isInline ? script : this.#scriptAt(script);
  }

  #scriptAt(word: string): string | undefined {
    const text = this.surroundings.scripts?.get(word);
    if (text === undefined && isKnown(word)) this.#unread.add(word);
    return text;
  }

  #parsed(text: string): ShellNode {
    const script = parse(text.replaceAll("\r\n", "\n"));
    this.#isCut ||= (script.errors ?? []).length > 0;
    return script;
  }
}

const runsCommand = ({ text }: Assignment): boolean => /\$\(|`/.test(text);
