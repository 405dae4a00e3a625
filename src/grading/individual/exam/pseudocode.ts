/** Translates a protocol to pseudocode. What has no notation is quoted as JavaScript, between « and ». */
import type { AnyNode, CallExpression, Comment, IfStatement, Property } from 'acorn';
import {
  type FunctionNode,
  findImplicit,
  getKey,
  type Handler,
  isNamed,
  isPlainFunction,
  matchHandlers,
  matchMachine,
  parseProtocol,
  type Syntax,
} from './protocol-syntax.js';
import { ExpressionWriter, LEVEL, matchMember, matchWord } from './pseudocode-expressions.js';

export interface PseudocodeLine {
  readonly depth: number;
  readonly text: string;
  /** A heading starts a role, a handler or a function. */
  readonly kind: 'heading' | 'statement' | 'comment';
}

export function writePseudocode(source: string): PseudocodeLine[] {
  const syntax = parseProtocol(source);
  const full = new StatementWriter(syntax, [...findImplicit(syntax, 'me'), ...findImplicit(syntax, 'node')]);
  const lines = full.writeProgram();
  // A quoted call has all its arguments, so the function must show all its parameters.
  return full.hasQuotedImplicit ? new StatementWriter(syntax, []).writeProgram() : lines;
}

const NOTATION: readonly (readonly [usage: RegExp, meaning: string])[] = [
  [/^role /m, 'A handler runs atomically, and an event without a handler is ignored.'],
  [/\bme\./, 'me.x is the field x of the running node.'],
  [/\bnode\.(id|input)/, 'node.id and node.input are its id and its input.'],
  [/send \w+\(/, '“send M(x, y: 1)” sends the type M with the fields x and y. “on M(x)” reads the field x.'],
  [/\[/, '[…] is a list, which can hold duplicates.'],
  [/ \+\+ /, '++ joins two lists.'],
  [/\bsorted\(/, 'sorted orders the items as text, and removes none.'],
  [/ \/ /, '/ does not round.'],
  [/\?\./, 'x?.y is missing if x is none.'],
  [/ or else /, '“x or else y” is y if x is none or missing, and otherwise x.'],
  [/ to all nodes/, 'A message from a node to itself arrives at once.'],
  [/«/, 'Text between « and » is JavaScript.'],
];

/** Explains the notation that the lines use. */
export function describeNotation(lines: readonly PseudocodeLine[]): string[] {
  const code = lines.map(({ text }) => text).join('\n');
  return NOTATION.filter(([usage]) => usage.test(code)).map(([, meaning]) => meaning);
}

const EVENTS = { start: 'on start', recover: 'on restart', timer: 'on timeout ', on: 'on ' };

class StatementWriter {
  hasQuotedImplicit = false;
  private readonly syntax: Syntax;
  private readonly implicit: readonly AnyNode[];
  private readonly expressions: ExpressionWriter;
  private readonly lines: PseudocodeLine[] = [];
  /** The comments that are not written yet. */
  private readonly comments: Set<Comment>;

  constructor(syntax: Syntax, implicit: readonly AnyNode[]) {
    this.syntax = syntax;
    this.implicit = implicit;
    this.comments = new Set(syntax.comments);
    this.expressions = new ExpressionWriter((node) => this.quote(node), new Set(implicit));
  }

  writeProgram(): PseudocodeLine[] {
    this.addStatement(this.syntax.program, 0);
    return this.lines;
  }

  private quote({ start, end }: AnyNode): string {
    const { code } = this.syntax;
    const isInside = (inner: { start: number }): boolean => inner.start >= start && inner.start < end;
    for (const comment of this.comments) if (isInside(comment)) this.comments.delete(comment);
    this.hasQuotedImplicit ||= this.implicit.some(isInside);
    const margin = code.slice(code.lastIndexOf('\n', start) + 1).search(/\S/);
    return `«${code.slice(start, end).replaceAll(`\n${' '.repeat(margin)}`, '\n')}»`;
  }

  private addComments(before: number, depth: number): void {
    for (const comment of this.comments) {
      if (comment.start >= before) return;
      this.comments.delete(comment);
      const texts = comment.value.split('\n').map((line) => line.replace(/^\s*\*/, '').trim());
      for (const text of texts.filter(Boolean))
        this.lines.push({ depth, text: `// ${text}`, kind: 'comment' });
    }
  }

  /** Adds a line, below the comments up to the end of the source's line at `position`. */
  private add(
    text: string,
    position: number,
    depth: number,
    kind: PseudocodeLine['kind'] = 'statement',
  ): void {
    this.addComments(`${this.syntax.code}\n`.indexOf('\n', position), depth);
    for (const line of text.split('\n')) this.lines.push({ depth, text: line, kind });
  }

  private addBody(body: AnyNode, depth: number): void {
    const before = this.lines.length;
    for (const statement of body.type === 'BlockStatement' ? body.body : [body])
      this.addStatement(statement, depth);
    this.addComments(body.end, depth);
    if (this.lines.length === before) this.add('do nothing', body.start, depth);
  }

  private addStatement(node: AnyNode, depth: number): void {
    const { expressions } = this;
    if (node.type === 'EmptyStatement' || isPlainImport(node)) return;
    if (node.type === 'Program') {
      for (const statement of node.body) this.addStatement(statement, depth);
      this.addComments(Number.POSITIVE_INFINITY, depth);
    } else if (node.type === 'ExportNamedDeclaration' && node.declaration) {
      this.addStatement(node.declaration, depth);
    } else if (node.type === 'VariableDeclaration' && (node.kind === 'const' || node.kind === 'let')) {
      for (const declarator of node.declarations) this.addStatement(declarator, depth);
    } else if (node.type === 'VariableDeclarator') {
      const role = matchMachine(node);
      if (role) {
        this.add(`role ${role.name}`, node.start, depth, 'heading');
        for (const part of role.parts) this.addRolePart(part, depth + 1);
      } else if (node.init && isPlainFunction(node.init) && !node.init.id) {
        this.addFunction(node.id, node.init, depth);
      } else {
        const value = node.init ? ` := ${expressions.write(node.init)}` : '';
        this.add(`let ${expressions.write(node.id)}${value}`, node.end, depth);
      }
    } else if (node.type === 'FunctionDeclaration' && node.id && isPlainFunction(node)) {
      this.addFunction(node.id, node, depth);
    } else if (node.type === 'IfStatement') {
      this.addConditional('if', node, depth);
    } else if (node.type === 'ForOfStatement' && !node.await && node.left.type === 'VariableDeclaration') {
      const item = expressions.writeList(node.left.declarations.map(({ id }) => id));
      this.addClause(
        `for each ${item} in ${expressions.write(node.right, LEVEL.logic)} do`,
        node.body,
        depth,
      );
    } else if (node.type === 'WhileStatement') {
      this.addClause(`while ${expressions.write(node.test, LEVEL.logic)} do`, node.body, depth);
    } else {
      this.add(this.writeSimple(node) ?? this.quote(node), node.end, depth);
    }
  }

  private addConditional(keyword: string, { test, consequent, alternate }: IfStatement, depth: number): void {
    this.addClause(`${keyword} ${this.expressions.write(test, LEVEL.logic)} then`, consequent, depth);
    if (alternate?.type === 'IfStatement') this.addConditional('else if', alternate, depth);
    else if (alternate) this.addClause('else', alternate, depth);
  }

  private addClause(head: string, body: AnyNode, depth: number): void {
    const simple = this.writeSimple(body);
    this.add(simple === undefined ? head : `${head} ${simple}`, body.start, depth);
    if (simple === undefined) this.addBody(body, depth + 1);
  }

  private addFunction(name: AnyNode, { params, body }: FunctionNode, depth: number): void {
    const { expressions } = this;
    this.add(
      `function ${expressions.write(name)}(${expressions.writeList(params)})`,
      body.start,
      depth,
      'heading',
    );
    if (body.type === 'BlockStatement') this.addBody(body, depth + 1);
    else this.add(`return ${expressions.write(body)}`, body.end, depth + 1);
  }

  private addRolePart(part: AnyNode, depth: number): void {
    const handlers = matchHandlers(part);
    if (handlers === undefined) this.add(this.writeFields(part) ?? this.quote(part), part.end, depth);
    for (const handler of handlers ?? []) {
      const { body } = handler.definition;
      this.add(this.writeEvent(handler), body.start, depth, 'heading');
      if (body.type === 'BlockStatement') this.addBody(body, depth + 1);
      else this.add(this.writeEffect(body), body.end, depth + 1);
    }
  }

  /** Writes the `state` or the `stable` of a machine. */
  private writeFields(part: AnyNode): string | undefined {
    const key = getKey(part);
    const { value } = part as Property;
    if (key === 'stable' && value.type === 'ArrayExpression' && value.elements.every(matchWord))
      return `stable fields: ${value.elements.map(matchWord).join(', ') || 'none'}`;
    if (
      key !== 'state' ||
      !isPlainFunction(value) ||
      value.params.length > 0 ||
      value.body.type !== 'ObjectExpression'
    )
      return undefined;
    return `initially ${value.body.properties.map((field) => this.expressions.writeField(field)).join(', ') || 'no fields'}`;
  }

  private writeEvent({ kind, name, definition: { params, body } }: Handler): string {
    const { expressions, syntax } = this;
    const [state, message, sender, context] =
      kind === 'on' ? params : [params[0], undefined, undefined, params[1]];
    const isUsed = (parameter: AnyNode): boolean =>
      parameter.type !== 'Identifier' || syntax.code.slice(body.start, body.end).includes(parameter.name);
    let text = EVENTS[kind] + name;
    if (message?.type === 'ObjectPattern') text += `(${expressions.writeList(message.properties)})`;
    else if (message && isUsed(message)) text += ` as ${expressions.write(message)}`;
    if (sender) text += ` from ${expressions.write(sender)}`;
    if (state && !isNamed(state, 'me') && isUsed(state))
      text += `, with its fields as ${expressions.write(state)}`;
    if (context && !isNamed(context, 'node') && isUsed(context))
      text += `, with the node as ${expressions.write(context)}`;
    return text;
  }

  /** Writes a statement that contains no other. */
  private writeSimple(node: AnyNode): string | undefined {
    if (node.type === 'ExpressionStatement') return this.writeEffect(node.expression);
    if (node.type === 'ReturnStatement')
      return node.argument ? `return ${this.expressions.write(node.argument)}` : 'return';
    if (node.type === 'BreakStatement' && !node.label) return 'break';
    return node.type === 'ContinueStatement' && !node.label ? 'continue' : undefined;
  }

  /** Writes an expression whose value is not used. */
  private writeEffect(node: AnyNode): string {
    const { expressions } = this;
    if (node.type === 'AssignmentExpression' && ['=', '+=', '-='].includes(node.operator))
      return `${expressions.write(node.left)} ${node.operator === '=' ? ':=' : node.operator} ${expressions.write(node.right)}`;
    if (node.type === 'UpdateExpression') return `${expressions.write(node.argument)} ${node.operator[0]}= 1`;
    return (node.type === 'CallExpression' && this.writeAction(node)) || expressions.write(node, LEVEL.logic);
  }

  private writeAction({ callee, arguments: given }: CallExpression): string | undefined {
    const { expressions } = this;
    const method = matchMember(callee);
    const [first, second] = given;
    if (!method || !first || given.some(({ type }) => type === 'SpreadElement')) return undefined;
    if (method.name === 'push' && !second)
      return `append ${expressions.write(first, LEVEL.sum)} to ${expressions.write(method.object, LEVEL.atom)}`;
    if (!isNamed(method.object, 'node')) return undefined;
    const timer = matchWord(first);
    switch (method.name) {
      case 'send':
        return (
          second && `send ${expressions.writeMessage(second)} to ${expressions.write(first, LEVEL.atom)}`
        );
      case 'broadcast':
        return `send ${expressions.writeMessage(first)} to all other nodes`;
      case 'toEveryone':
        return `send ${expressions.writeMessage(first)} to all nodes, including this one`;
      case 'decide':
        return `decide ${expressions.write(first, LEVEL.sum)}`;
      case 'setTimer':
        // A timer may fire at any moment, so its delay would mislead.
        return timer && (second?.type === 'Literal' || second?.type === 'Identifier')
          ? `start timer ${timer}`
          : undefined;
      case 'cancelTimer':
        return timer && `cancel timer ${timer}`;
      default:
        return undefined;
    }
  }
}

/** Whether a statement imports names without renaming them. */
const isPlainImport = (node: AnyNode): boolean =>
  node.type === 'ImportDeclaration' &&
  node.specifiers.every((one) => one.type === 'ImportSpecifier' && isNamed(one.imported, one.local.name));
