/** The expressions of pseudocode. Parentheses follow from the syntax tree, so the grouping is always the source's. */
import type { AnyNode, ArrayExpression, CallExpression, Property } from 'acorn';
import { getKey, isNamed, isPlainFunction } from './protocol-syntax.js';

/** How tightly a form binds. `and` and `or` share a level, so that a mixture of them always has parentheses. */
export const LEVEL = { phrase: 0, logic: 1, not: 2, comparison: 3, sum: 4, product: 5, atom: 6 } as const;

type Form = readonly [text: string, level: number];

const OPERATORS: Readonly<Record<string, Form>> = {
  '??': ['or else', LEVEL.phrase],
  '||': ['or', LEVEL.logic],
  '&&': ['and', LEVEL.logic],
  '===': ['=', LEVEL.comparison],
  '!==': ['≠', LEVEL.comparison],
  '<': ['<', LEVEL.comparison],
  '<=': ['≤', LEVEL.comparison],
  '>': ['>', LEVEL.comparison],
  '>=': ['≥', LEVEL.comparison],
  '+': ['+', LEVEL.sum],
  '-': ['−', LEVEL.sum],
  '*': ['×', LEVEL.product],
  '/': ['/', LEVEL.product],
  '%': ['%', LEVEL.product],
};

/** Variables with these names would be mistaken for notation. */
const RESERVED = new Set(['none', 'not', 'and', 'or', 'length', 'sorted']);

/** Matches `object.name`. */
export function matchMember(node: AnyNode): { object: AnyNode; name: string } | undefined {
  if (node.type !== 'MemberExpression' || node.computed || node.property.type !== 'Identifier')
    return undefined;
  return { object: node.object, name: node.property.name };
}

/** Returns the text of a string that is one word. */
export const matchWord = (node: AnyNode | null | undefined): string | undefined =>
  node?.type === 'Literal' && typeof node.value === 'string' && /^\w+$/.test(node.value)
    ? node.value
    : undefined;

export class ExpressionWriter {
  private readonly quote: (node: AnyNode) => string;
  private readonly implicit: ReadonlySet<AnyNode>;

  /**
   * @param quote writes a node that has no notation
   * @param implicit the parameters and arguments to leave out
   */
  constructor(quote: (node: AnyNode) => string, implicit: ReadonlySet<AnyNode>) {
    this.quote = quote;
    this.implicit = implicit;
  }

  /** Writes an expression, in parentheses if it binds less tightly than `least`. */
  write(node: AnyNode, least: number = LEVEL.phrase): string {
    const [text, level] = this.translate(node) ?? [this.quote(node), LEVEL.atom];
    return level < least ? `(${text})` : text;
  }

  writeList(nodes: readonly AnyNode[]): string {
    return nodes
      .filter((node) => !this.implicit.has(node))
      .map((node) => this.write(node))
      .join(', ');
  }

  /** Writes `{ type: 'Vote', round }` as `Vote(round)`. */
  writeMessage(node: AnyNode): string {
    const [first, ...fields] = node.type === 'ObjectExpression' ? node.properties : [];
    const type = first && getKey(first) === 'type' ? matchWord((first as Property).value) : undefined;
    // A spread could replace the type.
    if (type === undefined || !fields.every(getKey)) return this.write(node, LEVEL.atom);
    return fields.length === 0 ? type : `${type}(${this.writeList(fields)})`;
  }

  private translate(node: AnyNode): Form | undefined {
    switch (node.type) {
      case 'Identifier':
        return RESERVED.has(node.name) ? undefined : [node.name, LEVEL.atom];
      case 'Literal':
        return node.regex ? undefined : [node.value === null ? 'none' : String(node.raw), LEVEL.atom];
      case 'ArrayExpression':
        return this.translateArray(node);
      case 'ArrayPattern':
        return node.elements.includes(null)
          ? undefined
          : [`[${this.writeList(node.elements as AnyNode[])}]`, LEVEL.atom];
      case 'ObjectExpression':
      case 'ObjectPattern': {
        // Without its names, a record would look like a set.
        const fields = node.properties.map((field) => this.writeField(field));
        return [`{${fields.join(', ')}}`, LEVEL.atom];
      }
      case 'Property':
        return [
          isNamed(node.value, getKey(node) ?? '') ? this.write(node.value) : this.writeField(node),
          LEVEL.atom,
        ];
      case 'ChainExpression': {
        // In a longer chain, `?.` also skips what follows it.
        const member = matchMember(node.expression);
        if (!member || hasOptionalLink(member.object)) return undefined;
        return [`${this.write(member.object, LEVEL.atom)}?.${member.name}`, LEVEL.atom];
      }
      case 'MemberExpression': {
        const name = matchMember(node)?.name;
        if (name === 'length' && !isNamed(node.object, 'me'))
          return [`length(${this.write(node.object)})`, LEVEL.atom];
        return [
          this.write(node.object, LEVEL.atom) + (name ? `.${name}` : `[${this.write(node.property)}]`),
          LEVEL.atom,
        ];
      }
      case 'UnaryExpression':
        if (node.operator === '-') return [`−${this.write(node.argument, LEVEL.atom)}`, LEVEL.sum];
        return node.operator === '!'
          ? [`not ${this.write(node.argument, LEVEL.atom)}`, LEVEL.not]
          : undefined;
      case 'BinaryExpression':
      case 'LogicalExpression': {
        const operator = OPERATORS[node.operator];
        if (operator === undefined) return undefined;
        const [symbol, level] = operator;
        const tighter = level === LEVEL.phrase ? LEVEL.atom : level + 1;
        const continues =
          level >= LEVEL.sum ||
          (node.left.type === 'LogicalExpression' && node.left.operator === node.operator);
        return [
          `${this.write(node.left, continues ? level : tighter)} ${symbol} ${this.write(node.right, tighter)}`,
          level,
        ];
      }
      case 'ConditionalExpression': {
        const [test, yes, no] = [node.test, node.consequent, node.alternate].map((part) =>
          this.write(part, LEVEL.logic),
        );
        return [`if ${test} then ${yes} else ${no}`, LEVEL.phrase];
      }
      case 'CallExpression':
        return this.translateCall(node);
      default:
        return undefined;
    }
  }

  writeField(node: AnyNode): string {
    const key = getKey(node);
    if (node.type !== 'Property' || node.method || !/^\w+$/.test(key ?? '')) return this.quote(node);
    return `${key}: ${this.write(node.value)}`;
  }

  private translateArray({ elements }: ArrayExpression): Form | undefined {
    if (!elements.every((element) => element !== null)) return undefined;
    if (elements.every(({ type }) => type !== 'SpreadElement'))
      return [`[${this.writeList(elements)}]`, LEVEL.atom];
    if (elements.length === 1) return undefined;
    const lists = elements.map((element) =>
      element.type === 'SpreadElement'
        ? this.write(element.argument, LEVEL.atom)
        : `[${this.write(element)}]`,
    );
    return [lists.join(' ++ '), LEVEL.phrase];
  }

  private translateCall({ callee, arguments: given }: CallExpression): Form | undefined {
    const method = matchMember(callee);
    if (method === undefined || isNamed(method.object, 'Math'))
      return [`${this.write(callee, LEVEL.atom)}(${this.writeList(given)})`, LEVEL.atom];
    const { object, name } = method;
    const [argument, another] = given;
    if (argument === undefined) {
      // `sort` changes its list, which does not matter for a new one.
      const isSortedCopy = name === 'toSorted' || (name === 'sort' && object.type === 'ArrayExpression');
      return isSortedCopy ? [`sorted(${this.write(object)})`, LEVEL.atom] : undefined;
    }
    if (another !== undefined) return undefined;
    if (name === 'includes')
      return [`${this.write(argument, LEVEL.sum)} in ${this.write(object, LEVEL.atom)}`, LEVEL.comparison];
    if (
      !['some', 'every', 'filter', 'map'].includes(name) ||
      !isPlainFunction(argument) ||
      !argument.expression
    )
      return undefined;
    const [item, index] = argument.params;
    if (item?.type !== 'Identifier' || index !== undefined) return undefined;
    const range = `${this.write(item)} in ${this.write(object, LEVEL.atom)}`;
    const body = this.write(argument.body, LEVEL.not);
    if (name === 'filter') return [`[${this.write(item)} for each ${range} if ${body}]`, LEVEL.atom];
    if (name === 'map') return [`[${body} for each ${range}]`, LEVEL.atom];
    return [`for ${name} ${range}: ${body}`, LEVEL.phrase];
  }
}

function hasOptionalLink(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || hasOptionalLink(node.object);
  return node.type === 'CallExpression' && (node.optional || hasOptionalLink(node.callee));
}
