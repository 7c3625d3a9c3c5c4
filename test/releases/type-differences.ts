/** What a program that was written against the types of a release would miss in today's. */
import ts from "typescript";

/** out: the library returns the value, and the program reads it. in: the program passes it to the library. */
type Direction = "in" | "out";

/** @returns one line per missing export, member or literal, and per input that has become mandatory */
export function typeDifferences(releasedEntry: string, todaysEntry: string): string[] {
  const program = ts.createProgram([releasedEntry, todaysEntry], {
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2023,
    strict: true,
    types: ["node"],
  });
  const checker = program.getTypeChecker();
  const exportsOf = (entry: string) => {
    const symbols = checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(entry)!)!);
    return new Map(
      symbols.map((one) => [one.name, one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one]),
    );
  };
  const typeOf = (symbol: ts.Symbol) =>
    symbol.flags & ts.SymbolFlags.Type ? checker.getDeclaredTypeOfSymbol(symbol) : checker.getTypeOfSymbol(symbol);
  const comparison = new Comparison(checker);
  const today = exportsOf(todaysEntry);
  for (const [name, symbol] of exportsOf(releasedEntry)) {
    const now = today.get(name);
    if (now === undefined) comparison.found.push(`${name} is not exported`);
    else comparison.add(name, typeOf(symbol), typeOf(now), "out");
  }
  return comparison.finish();
}

class Comparison {
  readonly found: string[] = [];
  /** Breadth first, so that a difference is named by its shortest path. */
  readonly #queues = { out: [] as (() => void)[], in: [] as (() => void)[] };
  readonly #returned = new Set<ts.Type>();
  readonly #seen = {
    in: new Map<ts.Type, Set<ts.Type>>(),
    out: new Map<ts.Type, Set<ts.Type>>(),
    result: new Map<ts.Type, Set<ts.Type>>(),
  };

  constructor(readonly checker: ts.TypeChecker) {}

  add(path: string, released: ts.Type, today: ts.Type, direction: Direction): void {
    this.#queues[direction].push(() => this.#compare(path, released, today, direction));
  }

  finish(): string[] {
    // Results first: they tell which inputs a program does not build itself.
    for (let next; (next = this.#queues.out.shift() ?? this.#queues.in.shift());) next();
    return [...new Set(this.found)].sort();
  }

  #isNew(released: ts.Type, today: ts.Type, use: Direction | "result"): boolean {
    const partners = this.#seen[use].get(released) ?? new Set();
    if (partners.has(today)) return false;
    this.#seen[use].set(released, partners.add(today));
    return true;
  }

  #compare(path: string, released: ts.Type, today: ts.Type, direction: Direction): void {
    const open = ts.TypeFlags.Any | ts.TypeFlags.Unknown | ts.TypeFlags.TypeParameter | ts.TypeFlags.Never;
    if ((released.flags | today.flags) & open) return;
    const candidates = partsOf(today);
    if (direction === "out" && candidates.some(isUndefined) && !partsOf(released).some(isUndefined))
      this.found.push(`${path} may be undefined`);
    for (const part of partsOf(released)) {
      if (isUndefined(part) || part.flags & ts.TypeFlags.Void) continue;
      if (candidates.includes(part)) continue;
      if (!isObject(part)) {
        if (!this.checker.isTypeAssignableTo(part, today))
          this.found.push(`${path} lacks ${this.checker.typeToString(part)}`);
        continue;
      }
      const tag = partsOf(released).filter(isObject).length > 1 ? this.#tagOf(part) : undefined;
      const name = tag === undefined ? path : `${path}(${tag.value})`;
      const partners = candidates.filter((one) => isObject(one) && (tag === undefined || this.#hasTag(one, tag)));
      const [partner] = partners.toSorted((a, b) => this.#distance(part, a) - this.#distance(part, b));
      if (partner === undefined) this.found.push(`${name} is gone`);
      else if (this.#isNew(part, partner, direction === "out" && isResult(path) ? "result" : direction))
        this.#compareObjects(name, part, partner, direction);
    }
  }

  #compareObjects(path: string, released: ts.Type, today: ts.Type, direction: Direction): void {
    const { checker } = this;
    // A value that the library returns is passed back as it is.
    if (
      direction === "in" &&
      (released.isIntersection() ? released.types : [released]).some((one) => this.#returned.has(one))
    )
      return;
    if (direction === "out" && path.includes("()")) this.#returned.add(released);
    if (isForeign(released) || checker.isTupleType(released)) {
      const todays = checker.getTypeArguments(today as ts.TypeReference);
      const isGeneric = ((released as ts.ObjectType).objectFlags & ts.ObjectFlags.Reference) !== 0;
      for (const [index, argument] of isGeneric ? checker.getTypeArguments(released as ts.TypeReference).entries() : [])
        if (todays[index] !== undefined) this.add(`${path}[]`, argument, todays[index], direction);
      return;
    }
    for (const property of released.getProperties()) {
      if (isPrivate(property)) continue;
      const now = today.getProperty(property.name);
      const name = `${path}.${property.name}`;
      if (now === undefined) this.found.push(`${name} is gone`);
      else this.add(name, checker.getTypeOfSymbol(property), this.#typeOfMember(path, property, now), direction);
    }
    if (direction === "in") {
      for (const { name } of today.getProperties().filter((one) => isMandatory(one) && !isPrivate(one))) {
        const before = released.getProperty(name);
        if (before === undefined || !isMandatory(before)) this.found.push(`${path}.${name} has become mandatory`);
      }
    }
    const [value, todaysValue] = [released.getStringIndexType(), today.getStringIndexType()];
    if (value && todaysValue) this.add(`${path}[]`, value, todaysValue, direction);
    for (const signature of released.getCallSignatures()) this.#compareCalls(path, signature, today, direction);
  }

  /** Of overloads, the one whose parameters have the most names in common is compared, or else the most types. */
  #compareCalls(path: string, released: ts.Signature, today: ts.Type, direction: Direction): void {
    const { checker } = this;
    const shared = ({ parameters }: ts.Signature) =>
      released.parameters.filter(({ name }, index) => parameters[index]?.name === name).length;
    const printed = (one: ts.Symbol | undefined) => one && checker.typeToString(checker.getTypeOfSymbol(one));
    const alike = ({ parameters }: ts.Signature) =>
      released.parameters.filter((one, index) => printed(one) === printed(parameters[index])).length;
    const [now] = today.getCallSignatures().toSorted((a, b) => shared(b) - shared(a) || alike(b) - alike(a));
    if (now === undefined) return void this.found.push(`${path} cannot be called`);
    this.add(`${path}()`, released.getReturnType(), now.getReturnType(), direction);
    for (const [index, parameter] of released.parameters.entries()) {
      const name = `${path}(${parameter.name})`;
      const todays = now.parameters[index];
      if (todays === undefined) this.found.push(`${name} is gone`);
      else this.add(name, checker.getTypeOfSymbol(parameter), checker.getTypeOfSymbol(todays), opposite[direction]);
    }
    const needed = ({ parameters }: ts.Signature) =>
      parameters.filter(({ valueDeclaration: node }) => node && ts.isParameter(node) && !isOptional(node)).length;
    if (direction === "out" && needed(now) > needed(released)) this.found.push(`${path} needs more arguments`);
  }

  /** An alias is optional in an exported type, which also describes values without it. In a result it is not. */
  #typeOfMember(path: string, released: ts.Symbol, today: ts.Symbol): ts.Type {
    const type = this.checker.getTypeOfSymbol(today);
    const isAlias = today.getJsDocTags().some(({ name }) => name === "deprecated");
    return isAlias && isMandatory(released) && !isResult(path) ? this.checker.getNonNullableType(type) : type;
  }

  /** The first property whose type is literal, such as `kind` of a step. */
  #tagOf(type: ts.Type) {
    for (const property of isForeign(type) ? [] : type.getProperties()) {
      const value = this.checker.getTypeOfSymbol(property);
      const [first] = partsOf(value);
      if (first?.isStringLiteral()) return { name: property.name, value: first.value, type: first };
    }
    return undefined;
  }

  #hasTag(type: ts.Type, tag: { name: string; type: ts.Type }): boolean {
    const property = type.getProperty(tag.name);
    return property !== undefined && this.checker.isTypeAssignableTo(tag.type, this.checker.getTypeOfSymbol(property));
  }

  /** How many properties only one of the two has. Arrays have the same ones, so their printed types count too. */
  #distance(released: ts.Type, today: ts.Type): number {
    const lacking = (one: ts.Type, other: ts.Type) =>
      one.getProperties().filter(({ name }) => !other.getProperty(name));
    const printed = this.checker.typeToString(released) === this.checker.typeToString(today) ? 0 : 0.5;
    return lacking(released, today).length * 100 + lacking(today, released).length + printed;
  }
}

const opposite = { in: "out", out: "in" } as const;
const partsOf = (type: ts.Type): readonly ts.Type[] => (type.isUnion() ? type.types : [type]);
/** Part of what an exported function returns. */
const isResult = (path: string): boolean => /^\w+\(\)/.test(path);
const isUndefined = (type: ts.Type): boolean => (type.flags & ts.TypeFlags.Undefined) !== 0;
const isObject = (type: ts.Type): boolean => (type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection)) !== 0;
const isPrivate = ({ name }: ts.Symbol): boolean => name.startsWith("#") || name.startsWith("__");
const isMandatory = (property: ts.Symbol): boolean => (property.flags & ts.SymbolFlags.Optional) === 0;
const isOptional = (node: ts.ParameterDeclaration): boolean =>
  (node.questionToken ?? node.initializer ?? node.dotDotDotToken) !== undefined;

/** A class or interface of JavaScript, Node or a dependency. */
const isForeign = ({ symbol }: ts.Type): boolean =>
  symbol !== undefined &&
  (symbol.flags & (ts.SymbolFlags.Interface | ts.SymbolFlags.Class)) !== 0 &&
  symbol.declarations?.[0]?.getSourceFile().fileName.includes("/node_modules/") === true;
