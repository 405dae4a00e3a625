/** The definition of `inRounds` lacks a field. The compiler then cannot infer the state, and rejects correct handlers too. */
import { suggestSpelling, type Ts } from '../../compiler/typescript-api.js';
import { type Advice, type Habit, onError } from './habit.js';
import type { TypedSource } from './typed-source.js';

export const MISSING_FIELDS: readonly Habit[] = onError('CallExpression', adviseOnFields);

/** What to add for each field. */
const FIELDS: Readonly<Record<string, string>> = {
  rounds: 'the number of rounds, as in rounds: 2',
  values: 'a list of all that a message can hold, as in values: [0, 1]',
  state: "a node's initial state, as in state: ({ input }) => ({ … })",
  send: 'what a node tells everyone, as in send: (me, round, node) => …',
  receive: 'what a node does at the end of a round, as in receive(me, heard, round, node) { … }',
};

function adviseOnFields(call: Ts.CallExpression, source: TypedSource): Advice {
  const { ts, checker } = source;
  const [definition] = call.arguments;
  if (!definition || checker.getTypeAtLocation(call.expression).symbol?.name !== 'inRounds') return undefined;
  const expected = checker.getContextualType(definition);
  // The user may have a function of the same name.
  if (expected?.symbol?.name !== 'Rounds' || !source.is(definition, 'object')) return undefined;
  const given = source
    .typeOf(definition)
    .getProperties()
    .map(({ name }) => name);
  const absent = Object.keys(FIELDS).filter((field) => !given.includes(field));
  const place = { at: call.expression, scope: call };
  for (const name of given.filter((one) => !expected.getProperty(one))) {
    const meant = suggestSpelling(ts, name, absent);
    if (meant) return { ...place, message: `inRounds() has no field '${name}'. Did you mean '${meant}'?` };
  }
  const missing = absent.filter((field) => field !== 'state' || passesState(definition, source));
  if (missing.length === 0) return undefined;
  const names = `${missing.length > 1 ? 'fields' : 'field'} ${missing.map((field) => `'${field}'`).join(', ')}`;
  const remedies = missing.map((field) => `Add ${FIELDS[field]}`).join('\n  ');
  return { ...place, message: `inRounds() is missing the ${names}. ${remedies}` };
}

/** Whether a handler passes the default state, which is empty, where one with fields is expected. */
function passesState(node: Ts.Node, source: TypedSource): boolean {
  const { ts, checker } = source;
  if (!ts.isIdentifier(node)) return ts.forEachChild(node, (child) => passesState(child, source)) ?? false;
  const parameter = source.declarationOf(node);
  if (!parameter || !ts.isParameter(parameter) || parameter.parent.parameters[0] !== parameter) return false;
  if (!['send', 'receive'].includes(ts.getNameOfDeclaration(parameter.parent)?.getText() ?? '')) return false;
  const expected = checker.getContextualType(node);
  return expected?.getProperties().some(({ flags }) => !(flags & ts.SymbolFlags.Optional)) ?? false;
}

/** Leaves out the errors about a state that could not be inferred, as after a field of the wrong type, unless there is no other. */
export function dropUninferredState(
  ts: typeof Ts,
  errors: readonly Ts.Diagnostic[],
): readonly Ts.Diagnostic[] {
  const causes = errors.filter(
    ({ messageText }) =>
      !/^Argument of type 'Widened<any>'|missing in type 'Widened<any>'/.test(
        ts.flattenDiagnosticMessageText(messageText, ' '),
      ),
  );
  return causes.length > 0 ? causes : errors;
}
