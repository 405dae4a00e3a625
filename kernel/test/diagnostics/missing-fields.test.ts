import { expect, test } from 'vitest';
import { prepareReview } from './review-cells.js';

const FIELDS = {
  rounds: 'rounds: 2',
  values: "values: ['yes', 'abort']",
  state: "state: ({ input }): Bank => ({ status: input === 'yes' ? 'yes' : 'abort' })",
  send: 'send: (me) => me.status',
  receive: `receive(me, heard, round) {
    if (round === 1) adopt(me, heard.every((one) => one === 'yes') ? 'yes' : 'abort');
    else if (heard.includes('abort')) adopt(me, 'abort');
  }`,
};

const writeBank = (changes: Partial<typeof FIELDS>, callee = 'inRounds'): string => `
import { inRounds, inRounds as define, type AnyRole } from 'quorumlab';
type Bank = { status: 'yes' | 'abort' };
function adopt(me: Bank, status: Bank['status']) { me.status = status; }
function myBank(): AnyRole {
  return ${callee}({ ${Object.values({ ...FIELDS, ...changes }).filter(Boolean)} });
}`;

type Case = [what: string, cell: string, errors: string[]];

const CASES: Case[] = [
  ['all fields', writeBank({}), []],
  ...Object.keys(FIELDS).map(
    (field): Case => [`no ${field}`, writeBank({ [field]: '' }), [`is missing the field '${field}'. Add`]],
  ),
  ['two missing fields', writeBank({ rounds: '', values: '' }), ["the fields 'rounds', 'values'."]],
  ['a misspelt field', writeBank({ values: "value: ['yes']" }), ["no field 'value'. Did you mean 'values'?"]],
  ['an unknown field', writeBank({ rounds: 'rounds: 2, nodes: 3' }), ['nodes']],
  ['a field of the wrong type', writeBank({ rounds: "rounds: 'two'" }), ['number']],
  ['a spread field', writeBank({ rounds: '...{ rounds: 2 }', values: '' }), ["the field 'values'."]],
  ['a renamed import', writeBank({ values: '' }, 'define'), ["the field 'values'."]],
  [
    'an unknown name too',
    writeBank({ rounds: 'rounds: crashes', values: '' }),
    ["the field 'values'.", "Cannot find name 'crashes'"],
  ],
  [
    'another mistake, and no need for a state',
    writeBank({
      state: '',
      send: "send: () => 'yes'",
      receive: 'receive(me, heard, round, node) { node.decid(1); }',
    }),
    ["Did you mean 'decide'?"],
  ],
  ["the user's own function", 'function inRounds(one: { n: number }) {}\ninRounds({});', ['{ n: number; }']],
];

const review = prepareReview(CASES.map(([, cell]) => cell));

test.each(CASES)('each mistake gets one error in a call of inRounds with %s', (_, cell, errors) => {
  expect(review(cell).errors).toEqual(errors.map((error) => expect.stringContaining(error)));
});
