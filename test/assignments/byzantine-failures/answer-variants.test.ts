// @module-tag long
import type { Roles } from '../../../src/adversaries/refutation.js';
import { survives } from '../../../src/assignments/shared/impossibility-challenges.js';
import { broadcast, decide, setTimer } from '../../../src/model/actions.js';
import { type AnyRole, role } from '../../../src/model/role.js';
import type { Bit, Vote } from '../../../src/protocols/consensus/naive-protocols.js';
import { promising } from '../../../src/protocols/flawed/catalog.js';
import { type Answers, tryAnswers } from '../shared/try-answers.js';

/** Three nodes exchange their bits and decide by a rule. */
const council = (rule: (ones: number) => Bit): AnyRole =>
  role<{ ones: number }, Vote, Bit>({
    start: ({ input }) => [{ ones: input }, broadcast({ type: 'Vote', bit: input }), setTimer('end', 2)],
    on: { Vote: (me, { bit }) => ({ ones: me.ones + bit }) },
    timer: { end: (me) => [me, decide(rule(me.ones))] },
  });

/** Section 5 of the notebook: no correct protocol exists without signatures. */
const survivors: Answers<Roles> = {
  check: (protocol: Roles) => survives('covering', protocol),
  right: [],
  wrong: [
    ...promising.covering.map(({ role }) => role),
    council((ones) => (ones > 1 ? 1 : 0)),
    council((ones) => (ones > 0 ? 1 : 0)),
    council(() => 1),
    role<object, never, Bit>({ start: ({ input }) => [{}, decide(input)] }),
  ],
};

tryAnswers({
  'Byzantine agreement with three nodes': survivors as Answers<never>,
});
