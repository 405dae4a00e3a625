/** Indentation, line breaks, commas, loops and calls that mean something else in Python. */
import type { Ts } from '../../compiler/typescript-api.js';
import { adviseOnFinalObject } from './final-object.js';
import { type Advice, type Habit, onError, onNode, onOperator } from './habit.js';
import type { TypedSource } from './typed-source.js';

export const STATEMENTS: readonly Habit[] = [
  ...onNode('IfStatement', adviseOnDanglingElse),
  ...onNode(
    ['IfStatement', 'ForStatement', 'ForOfStatement', 'ForInStatement', 'WhileStatement'],
    adviseOnBody,
  ),
  ...onNode('ReturnStatement', (node, source) => {
    const next = source.findNextStatement(node);
    return (
      node.getText() === 'return' &&
      next &&
      (source.ts.isExpressionStatement(next) || source.ts.isBlock(next)) && {
        message:
          'A line break after return ends the statement, so this returns undefined. Start the value on the same line.',
        scope: source.functionOf(node) === source.file ? node : source.functionOf(node),
      }
    );
  }),
  ...onNode(
    ['ElementAccessExpression', 'CallExpression'],
    (node, source) =>
      continuesLine(node, source) && {
        message:
          'A line that starts with a bracket continues the line above. End that line with a semicolon.',
        at: node.getChildren().find((child) => /^[[(]$/.test(child.getText())) ?? node,
        scope: source.statementOf(node),
      },
  ),

  ...onNode('ArrowFunction', (node, source) => {
    const { ts } = source;
    const [only, second] = ts.isBlock(node.body) ? node.body.statements : [];
    if (!only || second) return undefined;
    const isField = ts.isLabeledStatement(only) && ts.isExpressionStatement(only.statement);
    const isTest = /^(filter|some|every|find|findIndex)$/.test(source.asMethodCall(node.parent)?.name ?? '');
    const value =
      ts.isExpressionStatement(only) && (isTest || isOnlyValue(only.expression, source)) && only.expression;
    const better = value ? source.quote(value) : `(${source.quote(node.body)})`;
    return (
      (isField || value) && {
        message: `A function with braces returns nothing without \`return\`. Write => ${better}`,
        at: node.body,
        scope: node.parent,
      }
    );
  }),

  ...onOperator(',', adviseOnComma),
  ...onNode('VariableDeclarationList', adviseOnUnpacking),
  ...onNode('ForInStatement', adviseOnForIn),
  ...onNode('ForOfStatement', (node, source) => {
    const { expression, initializer, statement } = node;
    const [, key] = /^\w+ (\w+)$/.exec(initializer.getText()) ?? [];
    const map = source.quote(expression);
    return (
      statement.getText().includes(`${map}.get(${key})`) &&
      source.is(expression, 'map') && {
        message: `A loop over a Map visits pairs, not keys. Write for (const [${key}, value] of ${map})`,
        at: initializer,
        scope: node,
      }
    );
  }),
  ...onError(['ForOfStatement', 'ForInStatement'], (node, source) => {
    const { expression, initializer } = node;
    const object = source.quote(expression);
    if (source.is(expression, 'number')) {
      return {
        message: `A number is not iterable. Write for (let i = 0; i < ${object}; i++)`,
        at: expression,
      };
    }
    if (source.ts.isForInStatement(node)) {
      const message = `A loop over pairs is written: for (${source.quote(initializer)} of Object.entries(${object}))`;
      return initializer.getText().includes('[') && { message, at: initializer };
    }
    return (
      source.is(expression, 'dictionary object') && {
        message: `An object is not iterable. Loop over Object.keys(${object}), Object.values(${object}) or Object.entries(${object})`,
        at: expression,
      }
    );
  }),

  ...onNode(['CallExpression', 'NewExpression'], adviseOnKeywordArguments),
  ...onNode(['Identifier', 'PropertyAccessExpression'], adviseOnUncalled),
  ...onNode('MethodDeclaration', ({ name, parameters: [first], parent }, { ts }) => {
    if (!ts.isClassLike(parent)) return undefined;
    const message = '__init__ is never called. Write constructor(…) { this.name = …; }, without self.';
    if (name.getText() === '__init__') return { message, at: name };
    if (name.getText() === parent.name?.text)
      return { message: 'A constructor is written: constructor(…) { … }', at: name };
    return (
      first?.getText() === 'self' && {
        message: 'A method has no parameter self. Remove it, and write this.name',
        at: first,
      }
    );
  }),
];

const startsLine = (node: Ts.Node, source: TypedSource): boolean => source.textBefore(node).trim() === '';

/** Checks for an expression that is of no use as a statement. */
function isOnlyValue(node: Ts.Expression, source: TypedSource): boolean {
  const { ts } = source;
  if (ts.isConditionalExpression(node) || source.asBinary(node, '&& || ??'))
    return !/\(|[^=!<>]=[^=]|\+\+|--|await|delete/.test(node.getText());
  return (
    ts.isTemplateLiteral(node) ||
    source.operatorOf(node) === '!' ||
    !!source.asBinary(node, '+ - * / % ** < <= > >= == != === !==')
  );
}

/** Finds a line that is indented like the body of `node`, but is outside it. */
function adviseOnBody(node: Ts.IfStatement | Ts.IterationStatement, source: TypedSource): Advice {
  const { ts } = source;
  const findBody = (one: Ts.Statement): Ts.Statement => {
    if (!ts.isIfStatement(one)) return (one as Ts.IterationStatement).statement;
    const { thenStatement, elseStatement = thenStatement } = one;
    return one.elseStatement && ts.isIfStatement(elseStatement) ? findBody(elseStatement) : elseStatement;
  };
  const body = findBody(node);
  const next = ts.isBlock(body) ? undefined : source.findNextStatement(node);
  return (
    next &&
    [node, next].every((one) => startsLine(one, source)) &&
    source.indentOf(next) > source.indentOf(node) &&
    source.indentOf(next) >= source.indentOf(body) && {
      message: `This line is not part of the \`${node.getFirstToken()?.getText()}\` above: indentation does not make a block. Enclose the lines in { … }`,
      at: next,
      scope: next.getFirstToken() ?? next,
    }
  );
}

function adviseOnDanglingElse(node: Ts.IfStatement, source: TypedSource): Advice {
  const { ts } = source;
  const keyword =
    node.elseStatement && node.getChildren().find(({ kind }) => kind === ts.SyntaxKind.ElseKeyword);
  const isUnbraced = !('statements' in node.parent) && (node.parent as Ts.IfStatement).elseStatement !== node;
  return (
    keyword &&
    isUnbraced &&
    startsLine(keyword, source) &&
    source.indentOf(keyword) < source.indentOf(node) && {
      message:
        'This `else` belongs to the nearest `if`, whatever its indentation. Enclose the outer block in { … }',
      at: keyword,
    }
  );
}

/** Checks whether the bracket of an index or a call was meant to start a statement. */
function continuesLine(node: Ts.ElementAccessExpression | Ts.CallExpression, source: TypedSource): boolean {
  const after = source.file.text.slice(node.expression.end, node.end);
  const indent = /^[ \t]*(?:\/\/.*)?\r?\n(?:\s*\/\/.*\r?\n|\s*\n)*([ \t]*)[[(]/.exec(after)?.[1];
  return indent !== undefined && indent.length <= source.indentOf(source.statementOf(node));
}

/** The comma operator discards its left side, which is pointless unless that has an effect. */
function adviseOnComma(node: Ts.BinaryExpression, source: TypedSource): Advice {
  const { ts } = source;
  const parent = source.parentOf(node);
  if (source.asBinary(parent, ', in') || ts.isForStatement(parent)) return undefined;
  if (adviseOnFinalObject(ts, source.statementOf(node).parent)) return undefined;
  const flatten = (one: Ts.Expression): Ts.Expression[] =>
    ts.isBinaryExpression(one) && source.operatorOf(one) === ',' ? [...flatten(one.left), one.right] : [one];
  const items = flatten(node);
  const hasEffect = (one: Ts.Node): boolean => {
    const method = source.asMethodCall(one);
    // In a tuple, the results of calls are all of use.
    if (ts.isCallExpression(one)) {
      const isChange =
        method && /^(push|pop|shift|unshift|splice|sort|reverse|set|add|delete|log)$/.test(method.name);
      return (
        method?.receiver.getText() !== 'Math' &&
        (!!isChange || !source.is(one, 'number string boolean array'))
      );
    }
    const isChange = /^(\+\+|--|([-+*/%&|^]|\?\?|\|\||&&)?=)$/.test(source.operatorOf(one));
    return (
      isChange || ts.isDeleteExpression(one) || ts.isAwaitExpression(one) || !!ts.forEachChild(one, hasEffect)
    );
  };
  const [first, ...others] = items as [Ts.Expression, ...Ts.Expression[]];
  const target = ts.isExpressionStatement(parent) && source.asBinary(first, '=');
  if (target && !others.some(hasEffect)) {
    const values = [target.right, ...others].map((item) => source.quote(item)).join(', ');
    return `A comma makes no tuple. Write an array: ${source.quote(target.left)} = [${values}]`;
  }
  if (hasEffect(first)) return undefined;
  // `(0, f)()` calls a function without its object.
  if (ts.isCallExpression(parent) && source.unwrap(parent.expression) === node) return undefined;
  const isPart = ts.isElementAccessExpression(parent) || ts.isCallExpression(parent);
  if (isPart && continuesLine(parent, source)) return undefined;
  const scope = source.statementOf(node);
  const list = items.map((item) => source.quote(item));
  if (ts.isElementAccessExpression(parent) && parent.argumentExpression === node) {
    const [object, indices] = [source.quote(parent.expression), list.join('][')];
    return {
      message: `A comma in an index discards all but the last value. Write ${object}[${indices}]`,
      scope,
    };
  }
  if (items.some((item) => source.asBinary(item, '='))) {
    const better = `[${list.join(', ').replace(/ ?= ?/, '] = [')}]`;
    const isUnpacking = source.asBinary(node.right, '=');
    const message = `Several variables are assigned with brackets: ${isUnpacking ? better.replace(/= \[(.*)\]$/, '= $1') : better};`;
    return {
      message,
      scope,
      names: items.filter((item) => ts.isIdentifier(item) || source.asBinary(item, '=')),
    };
  }
  return {
    message: `A comma makes no tuple: it discards all but the last value. Write an array: [${list.join(', ')}]`,
    scope,
  };
}

/** Finds `let a, b = pair`, which leaves `a` undefined. */
function adviseOnUnpacking(node: Ts.VariableDeclarationList, source: TypedSource): Advice {
  const { declarations, parent } = node;
  const [first, last] = [declarations[0], declarations.at(-1)];
  if (!first || !last || first === last || first.initializer || first.type) return undefined;
  const isLoop = source.ts.isForOfStatement(parent) || source.ts.isForInStatement(parent);
  const names = declarations.map(({ name }) => source.quote(name)).join(', ');
  if (isLoop) {
    const message = `A loop over pairs is written: for (const [${names}] of …)`;
    return { message, scope: parent };
  }
  const isPair = source.is(last.initializer, 'array') && last.initializer?.getText() !== '[]';
  return (
    (isPair || !!(node.flags & source.ts.NodeFlags.Const)) &&
    last.initializer &&
    !source.listUses(first.name).some((use) => source.isAssigned(use)) &&
    `This assigns only to ${source.quote(last.name)}. To unpack an array, write const [${names}] = ${source.quote(last.initializer)}`
  );
}

function adviseOnForIn(node: Ts.ForInStatement, source: TypedSource): Advice {
  const { ts } = source;
  const { expression, initializer } = node;
  if (source.isUnknown(initializer) || !source.is(expression, 'array set map string any')) return undefined;
  const variable = ts.isVariableDeclarationList(initializer)
    ? initializer.declarations[0]?.name
    : initializer;
  if (!variable) return undefined;
  if (source.is(expression, 'any') && !isUsedAsItem(variable, source)) return undefined;
  const list = source.quote(expression);
  const isIndexed = source.is(expression, 'array string any');
  if (isIndexed && ts.isIdentifier(variable)) {
    const parents = source.listUses(variable).map(({ parent }) => parent);
    const isIndex = (use: Ts.Node): boolean =>
      (ts.isElementAccessExpression(use) && use.expression.getText() === expression.getText()) ||
      /^(Number|parseInt)\(|^\+/.test(use.getText());
    const isArithmetic = (use: Ts.Node): boolean =>
      ts.isBinaryExpression(use) && (source.is(use.left, 'number') || source.is(use.right, 'number'));
    // The indices are wanted, and it does not matter that they are strings.
    if (parents.some(isIndex) && !parents.some(isArithmetic)) return undefined;
    const isCounter = /^(i|j|index)$/.test(variable.text) && !ts.isCallExpression(expression);
    if (isCounter && parents.length > 0 && parents.every(ts.isElementAccessExpression)) return undefined;
    if (parents.some(isIndex)) {
      const message = `for…in gives the indices as strings. Write for (const [${variable.text}, item] of ${list}.entries())`;
      return { message, at: initializer, scope: node };
    }
  }
  const problem = isIndexed
    ? "gives the indices as strings ('0', '1', …), not the items"
    : 'visits nothing in a Set or a Map';
  const items = source.is(expression, 'map') && ts.isIdentifier(variable) ? `${list}.keys()` : list;
  return {
    message: `for…in ${problem}. Write for (const ${source.quote(variable)} of ${items})`,
    at: initializer,
    scope: node,
  };
}

/** Checks whether the variable of a for…in loop is never a key, and is used in a way that no string could be. */
function isUsedAsItem(variable: Ts.Node, source: TypedSource): boolean {
  const { ts } = source;
  const users = source.listUses(variable).map(({ parent }) => parent);
  const needsMore = (user: Ts.Node): boolean =>
    ts.isPropertyAccessExpression(user)
      ? !(user.name.text in String.prototype)
      : ts.isBinaryExpression(user) && [user.left, user.right].some((side) => source.is(side, 'number'));
  return users.some(needsMore) && !users.some(ts.isElementAccessExpression);
}

function adviseOnKeywordArguments(call: Ts.CallExpression | Ts.NewExpression, source: TypedSource): Advice {
  const { ts } = source;
  const keywords = (call.arguments ?? ([] as readonly Ts.Expression[])).filter(
    (one): one is Ts.BinaryExpression =>
      ts.isBinaryExpression(one) && source.operatorOf(one) === '=' && ts.isIdentifier(one.left),
  );
  const [first] = keywords;
  if (!first) return undefined;
  const { left, operatorToken } = first;
  const parameters =
    source
      .typeOf(call.expression)
      .getCallSignatures()[0]
      ?.parameters.map(({ name }) => name) ?? [];
  const isParameter = parameters.includes(left.getText());
  const declaration = source.declarationOf(left);
  const isVariable =
    declaration &&
    (ts.isParameter(declaration) ||
      (ts.isVariableDeclaration(declaration) &&
        !(ts.getCombinedNodeFlags(declaration) & ts.NodeFlags.Const)));
  // An assignment on purpose has spaces around its operator.
  const isOption = source.checker.getContextualType(first)?.getNonNullableType().getProperty(left.getText());
  if (isVariable && !isParameter && !isOption && left.end < operatorToken.getStart()) return undefined;
  const fields = keywords.map((one) => `${one.left.getText()}: ${source.quote(one.right)}`).join(', ');
  let better = `If the function takes options, pass an object: { ${fields} }`;
  if (isParameter) better = `Pass the values in the order (${parameters.join(', ')})`;
  if (source.asMethodCall(call)?.name === 'sort') {
    better = 'Pass a comparator: (a, b) => key(a) - key(b), or b before a for descending order';
  }
  const names = keywords.map((one) => one.left);
  return { message: `TypeScript has no keyword arguments. ${better}`, at: first, scope: call, names };
}

/** Finds a function in a place where only its result makes sense. */
function adviseOnUncalled(node: Ts.Identifier | Ts.PropertyAccessExpression, source: TypedSource): Advice {
  const { ts } = source;
  const { parent } = node;
  const operator = source.operatorOf(parent);
  const isOperand = ts.isBinaryExpression(parent) && /^([-*/%]|[<>]=?)$/.test(operator);
  const isShown =
    ts.isTemplateSpan(parent) || (source.asMethodCall(parent)?.name === 'log' && !source.callOf(node));
  const isUsed =
    isShown ||
    operator === '+' ||
    operator === '!' ||
    ts.isVariableDeclaration(parent) ||
    ts.isReturnStatement(parent);
  const isEvident = source.isDiscarded(node) || isOperand;
  if (!(isEvident || (isUsed && ts.isPropertyAccessExpression(node))) || !source.is(node, 'function'))
    return undefined;
  if (!isEvident) {
    // A method of a string or a collection is of no use without its value, and neither is the negation of a method.
    const isBuiltIn = source.is(
      (node as Ts.PropertyAccessExpression).expression,
      'array string number set map',
    );
    const isMethod = ts.isMethodDeclaration(source.declarationOf(node) ?? node);
    if (/\.(prototype\.|constructor$)/.test(node.getText()) || !(operator ? isMethod : isBuiltIn))
      return undefined;
  }
  const name = source.quote(node);
  return { message: `${name} is a function, and is not called here. Write ${name}(…)`, scope: parent };
}
