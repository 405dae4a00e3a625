/** The questions that advice asks about the library: a provided package, or an imported one that lists its main calls. */
import { listPublicMembers } from '../../compiler/type-members.js';
import type { Ts } from '../../compiler/typescript-api.js';
import { isProvidedType } from '../../modules/provided-packages.js';
import { TypedSource } from '../habits/typed-source.js';
import { hasMainCalls, listMainCalls } from './main-calls.js';

export class LibrarySource extends TypedSource {
  /** The library's main declaration file, if a cell has imported it. */
  readonly #entry: Ts.SourceFile | undefined;

  constructor(ts: typeof Ts, file: Ts.SourceFile, program: Ts.Program) {
    super(ts, file, program.getTypeChecker());
    this.#entry = program
      .getSourceFiles()
      .find(({ fileName, text }) => fileName.endsWith('/index.d.ts') && hasMainCalls(text));
  }

  listMainCalls(): string[] {
    return listMainCalls(this.#entry?.text);
  }

  /** Checks whether the library declares `symbol`. */
  isLibrarySymbol(symbol: Ts.Symbol | undefined): boolean {
    const path = symbol?.declarations?.[0]?.getSourceFile().fileName;
    const folder = this.#entry?.fileName.replace(/[^/]+$/, '');
    return path !== undefined && (isProvidedType(path) || (folder !== undefined && path.startsWith(folder)));
  }

  /** Checks for one of the library's values, or an array of them. */
  isLibraryType(type: Ts.Type): boolean {
    if (this.isLibrarySymbol(type.aliasSymbol) || this.isLibrarySymbol(type.symbol)) return true;
    if (type.isUnionOrIntersection()) return type.types.some((part) => this.isLibraryType(part));
    const item = this.getItemType(type);
    return item !== undefined && item !== type && this.isLibraryType(item);
  }

  getItemType(type: Ts.Type): Ts.Type | undefined {
    return this.classify(type) === 'array' ? type.getNumberIndexType() : undefined;
  }

  /** Returns the library's function, class or method that `callee` refers to, under whatever name. */
  findCalled(callee: Ts.Node): Ts.Symbol | undefined {
    const named = this.#followAlias(this.checker.getSymbolAtLocation(callee));
    if (this.isLibrarySymbol(named)) return named;
    const { symbol } = this.checker.getTypeAtLocation(callee);
    return this.isLibrarySymbol(symbol) && symbol.flags & this.ts.SymbolFlags.Function ? symbol : undefined;
  }

  /** Checks whether `node` is in a function that is passed to the library, such as a handler, also within an object. */
  isInCallback(node: Ts.Node): boolean {
    const { ts } = this;
    const isPassed = (one: Ts.Node): boolean => {
      const call = ts.findAncestor(
        one.parent,
        (outer) => ts.isCallOrNewExpression(outer) || ts.isFunctionLike(outer),
      );
      return (
        call !== undefined && ts.isCallOrNewExpression(call) && this.findCalled(call.expression) !== undefined
      );
    };
    return ts.findAncestor(node, (one) => ts.isFunctionLike(one) && isPassed(one)) !== undefined;
  }

  /** Checks for a parameter such as a handler's `node`, to which the main calls do not apply, unlike to an array's item. */
  isHandlerArgument(receiver: Ts.Node): boolean {
    const declaration = this.declarationOf(receiver.getFirstToken() ?? receiver);
    if (!declaration || !this.ts.findAncestor(declaration, this.ts.isParameter)) return false;
    return !this.is(this.asMethodCall(this.functionOf(declaration).parent)?.receiver, 'array');
  }

  findExport(name: string): Ts.Symbol | undefined {
    const module = this.#entry && this.checker.getSymbolAtLocation(this.#entry);
    return this.#followAlias(module && this.checker.tryGetMemberInModuleExports(name, module));
  }

  /** Checks whether the name of `symbol` refers to it at `place`. */
  isInScope(symbol: Ts.Symbol, place: Ts.Node): boolean {
    return this.#followAlias(this.lookUp(symbol.name, place)) === symbol;
  }

  /** Checks for the required fields of `wanted`. Unlike assignability, this needs no inferred type arguments. */
  hasShape(given: Ts.Type, wanted: Ts.Type): boolean {
    const { ts } = this;
    if (wanted.flags & (ts.TypeFlags.Any | ts.TypeFlags.Unknown)) return true;
    if (wanted.flags & ts.TypeFlags.TypeParameter) {
      const constraint = wanted.getConstraint();
      return constraint === undefined || this.hasShape(given, constraint);
    }
    if (wanted.isUnion()) return wanted.types.some((part) => this.hasShape(given, part));
    const [item, wantedItem] = [this.getItemType(given), this.getItemType(wanted)];
    if (item || wantedItem) return !!item && !!wantedItem && this.hasShape(item, wantedItem);
    if (wanted.flags & ts.TypeFlags.NonPrimitive) return true;
    if (wanted.getCallSignatures().length > 0) return given.getCallSignatures().length > 0;
    const required = listPublicMembers(ts, wanted).filter(({ flags }) => !(flags & ts.SymbolFlags.Optional));
    return required.length > 0 && required.every(({ name }) => given.getProperty(name));
  }

  /** Checks for a function that returns what is `wanted` when it is called without arguments. */
  returnsShape(given: Ts.Type, wanted: Ts.Type): boolean {
    return given
      .getCallSignatures()
      .some((one) => this.countRequired(one) === 0 && this.hasShape(one.getReturnType(), wanted));
  }

  countRequired(signature: Ts.Signature): number {
    const parameters = signature.getDeclaration()?.parameters ?? [];
    return parameters.filter((one) => !this.checker.isOptionalParameter(one) && !one.dotDotDotToken).length;
  }

  #followAlias(symbol: Ts.Symbol | undefined): Ts.Symbol | undefined {
    return symbol && symbol.flags & this.ts.SymbolFlags.Alias
      ? this.checker.getAliasedSymbol(symbol)
      : symbol;
  }
}
