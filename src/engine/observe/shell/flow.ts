/** Follows every way through the lists, branches and loops of a script that its conditions leave open. Pure. */
import type * as Syntax from "unbash";
import { unknown } from "../flags.ts";
import { holdsExpression, type FileAt } from "./conditions.ts";
import {
  anyOf,
  either,
  mapOutcome,
  merged,
  negated,
  outcomeOf,
  withVariable,
  type Outcome,
  type ShellState,
} from "./state.ts";
import { fieldsOf, matches, textOf, type Expanding } from "./words.ts";

export type ShellNode = Syntax.Script | Syntax.CompoundList | Syntax.Statement | Syntax.AndOr | Syntax.PipelineNode;

/** A scope collects the states that leave their block early. */
export interface Scope {
  readonly exits: Outcome[];
  readonly returns: Outcome[];
  readonly breaks: Outcome[];
  /** `set -e` has no effect in a condition. */
  readonly isCondition: boolean;
  readonly depth: number;
  /** What a pipe brings. Absent: unknown. */
  readonly input?: string;
}

/** The flow leaves simple commands to this. */
export interface Commands {
  readonly fileAt: FileAt;
  readonly functions: Map<string, ShellNode>;
  run(command: Syntax.Command, state: ShellState, scope: Scope): Outcome;
  /** @returns false once the trace has reached its limits */
  mayGoOn(scope: Scope): boolean;
  /** Leaves the commands of this work out of the trace. */
  unrecorded<T>(work: () => T): T;
}

export class Flow {
  private readonly commands: Commands;

  constructor(commands: Commands) {
    this.commands = commands;
  }

  /** @param state undefined when no way leads to the node */
  follow(node: ShellNode, state: ShellState | undefined, outer: Scope): Outcome {
    const scope = { ...outer, depth: outer.depth + 1 };
    if (state === undefined || !this.commands.mayGoOn(scope)) return {};
    switch (node.type) {
      case "Script":
      case "CompoundList":
        return node.commands.reduce<Outcome>((last, next) => this.follow(next, either(last), scope), { ok: state });
      case "Statement":
        if (node.background !== true) return this.follow(node.command, state, scope);
        this.inSubshell(node.command, state, scope);
        return { ok: state };
      case "AndOr":
        return this.#andOr(node, state, scope);
      case "Pipeline":
        return this.#pipeline(node, state, scope);
      case "Command":
        return checked(this.commands.run(node, state, scope), scope);
      case "Redirected":
        return mapOutcome(this.follow(node.command, state, scope), (after) => ({ ...after, output: unknown }));
      case "BraceGroup":
        return this.follow(node.body, state, scope);
      case "Subshell":
      case "Coproc":
        return checked(this.inSubshell(node.body, state, scope), scope);
      case "Function":
        this.commands.functions.set(node.name.value, node.body);
        return { ok: state };
      case "If":
        return this.#branches(node, state, scope);
      case "Case":
        return this.#cases(node, state, scope);
      case "TestCommand":
        return outcomeOf(state, holdsExpression(node.expression, this.expanding(state, scope), this.commands.fileAt));
      case "ArithmeticCommand":
        return outcomeOf(withoutNamesIn(node.body, state), undefined);
      default:
        return this.#loop(node, state, scope);
    }
  }

  /** @param start the state with which the subshell begins, where it differs from its parent's */
  inSubshell(node: ShellNode, parent: ShellState, scope: Scope, start: ShellState = parent): Outcome {
    const exits: Outcome[] = [];
    const last = this.follow(node, start, { ...scope, exits, returns: exits, breaks: exits });
    return mapOutcome(anyOf(last, ...exits), ({ output, isPastFailure }) => ({ ...parent, output, isPastFailure }));
  }

  expanding(state: ShellState, scope: Scope, assign: Expanding["assign"] = () => undefined): Expanding {
    const outputOf = (script: Syntax.ParsedScript): string =>
      either(this.inSubshell(script, { ...state, output: "" }, scope))?.output.trimEnd() ?? unknown;
    return { state, outputOf, assign };
  }

  #andOr({ commands, operators }: Syntax.AndOr, state: ShellState, scope: Scope): Outcome {
    let outcome: Outcome = { ok: state };
    for (const [index, command] of commands.entries()) {
      const own = index < commands.length - 1 ? asCondition(scope) : scope;
      outcome =
        operators[index - 1] === "||"
          ? anyOf({ ok: outcome.ok }, this.follow(command, outcome.failed, own))
          : anyOf({ failed: outcome.failed }, this.follow(command, outcome.ok, own));
    }
    return outcome;
  }

  #pipeline({ prefixes, commands }: Syntax.Pipeline, state: ShellState, scope: Scope): Outcome {
    const isNegated = prefixes.filter(({ type }) => type === "Negation").length % 2 === 1;
    const own = isNegated ? asCondition(scope) : scope;
    let outcome: Outcome = { ok: state };
    for (const [index, command] of commands.entries()) {
      const before = either(outcome);
      if (before === undefined) return {};
      const piped = { ...own, input: index === 0 ? unknown : before.output };
      const output = index === commands.length - 1 ? state.output : "";
      outcome =
        commands.length === 1
          ? this.follow(command, before, own)
          : this.inSubshell(command, { ...before, output }, piped);
    }
    return isNegated ? negated(outcome) : checked(outcome, scope);
  }

  #branches(node: Syntax.If, state: ShellState, scope: Scope): Outcome {
    const outcomes: Outcome[] = [];
    let rest: ShellState | undefined = state;
    for (const branch of [node, ...node.elif]) {
      const condition = this.follow(branch.clause, rest, asCondition(scope));
      outcomes.push(this.follow(branch.then, condition.ok, scope));
      rest = condition.failed;
    }
    return anyOf(...outcomes, node.else === undefined ? { ok: rest } : this.follow(node.else, rest, scope));
  }

  #cases({ word, items }: Syntax.Case, state: ShellState, scope: Scope): Outcome {
    const expanding = this.expanding(state, scope);
    const text = textOf(word, expanding);
    const outcomes: Outcome[] = [];
    for (const { pattern, body, terminator = ";;" } of items) {
      const truths = pattern.map((one) => one.text === "*" || matches(text, textOf(one, expanding)));
      if (truths.some((truth) => truth !== false)) outcomes.push(this.follow(body, state, scope));
      if (truths.includes(true) && terminator === ";;") return anyOf(...outcomes);
    }
    return anyOf(...outcomes, { ok: state });
  }

  /** A first round shows which variables the loop changes. The second stands for all rounds, with these unknown. */
  #loop(node: Loop, state: ShellState, outer: Scope): Outcome {
    const scope: Scope = { ...outer, breaks: [] };
    const round = (before: ShellState | undefined): Record<"next" | "left", ShellState | undefined> => {
      const { ok, failed } = before === undefined ? {} : this.#entersLoop(node, before, scope);
      return { next: either(this.follow(node.body, ok, scope)), left: failed };
    };
    const { next } = this.commands.unrecorded(() => round(state));
    const { left } = round(merged(state, merged(next, either(anyOf(...scope.breaks)))));
    return outcomeOf(merged(left, either(anyOf(...scope.breaks))), undefined);
  }

  #entersLoop(node: Loop, state: ShellState, scope: Scope): Outcome {
    if (node.type === "ArithmeticFor") return outcomeOf(state, undefined);
    if (node.type === "While") {
      const condition = this.follow(node.clause, state, asCondition(scope));
      return node.kind === "until" ? negated(condition) : condition;
    }
    for (const word of node.wordlist ?? []) fieldsOf(word, this.expanding(state, scope));
    return outcomeOf(withVariable(state, node.name.value, unknown), undefined);
  }
}

type Loop = Syntax.While | Syntax.For | Syntax.ArithmeticFor | Syntax.Select;

const asCondition = (scope: Scope): Scope => ({ ...scope, isCondition: true });

const withoutNamesIn = (arithmetic: string, state: ShellState): ShellState =>
  [...arithmetic.matchAll(/[a-z_]\w*/gi)].reduce((before, [name]) => withVariable(before, name, unknown), state);

/** With `set -e`, a failure ends the shell. */
function checked(outcome: Outcome, scope: Scope): Outcome {
  if (scope.isCondition || outcome.failed?.exitsOnError !== true) return outcome;
  scope.exits.push({ failed: outcome.failed });
  return { ok: outcome.ok };
}
