import { decide, send, setTimer, toss } from '../../model/actions.js';
import { role } from '../../model/role.js';
import { acknowledgingGeneral, general, resendingGeneral } from '../two-generals.js';

interface Letter {
  readonly type: 'Letter' | 'Objection';
}

const letter: Letter = { type: 'Letter' };

/** The number of letters received, and whether the other general has objected. */
interface Waiting {
  readonly letters: number;
  readonly objects: boolean;
}

const NOTHING: Waiting = { letters: 0, objects: false };

const counting = {
  Letter: (me: Waiting) => ({ ...me, letters: me.letters + 1 }),
  Objection: (me: Waiting) => ({ ...me, objects: true }),
};

/** A sends five messengers at once: one of them will get through. */
const fiveCopies = role<Waiting, Letter>({
  start: ({ id }) =>
    id === 0 ? [NOTHING, ...Array.from({ length: 5 }, () => send(1, letter)), decide('attack')] : NOTHING,
  on: { Letter: (me) => [me, decide('attack')] },
});

/** Both write, and wait until the slowest messenger must have come. */
const waitForSlowest = role<Waiting, Letter>({
  start: ({ id }) => [NOTHING, send(1 - id, letter), setTimer('dawn', 10)],
  on: counting,
  timer: { dawn: (me) => (me.letters > 0 ? [me, decide('attack')] : me) },
});

/** Both write, and reply to the first letter. A general with two letters attacks. */
const voteTwice = role<Waiting, Letter>({
  start: ({ id }) => [NOTHING, send(1 - id, letter)],
  on: {
    Letter: ({ letters, objects }, _, from) =>
      letters === 0
        ? [{ letters: 1, objects }, send(from, letter)]
        : [{ letters: letters + 1, objects }, decide('attack')],
  },
});

/** A attacks unless B objects. B objects if A's letter has not arrived. */
const silenceIsConsent = role<Waiting, Letter>({
  start: ({ id }) =>
    id === 0 ? [NOTHING, send(1, letter), setTimer('dawn', 10)] : [NOTHING, setTimer('noon', 5)],
  on: counting,
  timer: {
    noon: (me) => (me.letters > 0 ? [me, decide('attack')] : [me, send(0, { type: 'Objection' })]),
    dawn: (me) => (me.objects ? me : [me, decide('attack')]),
  },
});

/** Both write. A general who receives nothing tosses a coin, so that the enemy cannot predict the result. */
const coin = role<Waiting, Letter>({
  start: ({ id }) => [NOTHING, send(1 - id, letter), setTimer('dawn', 5)],
  on: counting,
  timer: { dawn: (me) => (me.letters > 0 ? [me, decide('attack')] : [me, toss('coin', 2)]) },
  toss: { coin: (me, face) => (face === 1 ? [me, decide('attack')] : me) },
});

/** Flawed plans for the two generals. Each works as long as no message is lost. */
export const twoGeneralsAttempts = [
  { name: 'five copies', idea: 'Send five messengers at once: one will get through.', role: fiveCopies },
  {
    name: 'confirm nine times',
    idea: 'Confirm the message, and the confirmation, and so on.',
    role: general(10),
  },
  {
    name: 'insist',
    idea: 'Send the message again until the answer comes, up to nine times.',
    role: (id: number) => (id === 0 ? resendingGeneral(9, 3) : acknowledgingGeneral),
  },
  {
    name: 'wait for the slowest',
    idea: 'Both write, and attack at dawn if a letter has come by then.',
    role: waitForSlowest,
  },
  { name: 'vote twice', idea: 'Both write, and then both write that they have heard.', role: voteTwice },
  {
    name: 'silence is consent',
    idea: 'Attack unless the other one objects, who does so if he knows nothing of it.',
    role: silenceIsConsent,
  },
  { name: 'a coin', idea: 'If you hear nothing, toss a coin: nobody can predict that.', role: coin },
];
