import { run } from '../../engines/simulate/run.js';
import { type GeneralsTraitor, generals } from '../../experiments/byzantine/oral-messages.js';
import { answered, type Feedback, feedback } from '../shared/feedback.js';

const NAMES = ['commander', 'lieutenant 1', 'lieutenant 2'];

/**
 * 9.3: a traitor, in the place of lieutenant 2, that breaks OM(1) among three generals: it is tried with both orders, and a few
 * times where it tosses.
 */
export function breakThree(answer: GeneralsTraitor): Feedback {
  return feedback('9.3', 2, () => {
    if (typeof answer !== 'function' && (typeof answer !== 'object' || answer === null)) {
      return {
        verdict: 'wrong shape',
        message: `The check needs a traitor: a role, or a function from a loyal general to one, such as (general) => lying(general, …); it got ${answered(answer)}.`,
      };
    }
    const runs = ([1, 0] as const).flatMap((order) => {
      const plot = generals({ nodes: 3, depth: 1, order, traitors: { 2: answer } });
      return Array.from({ length: TRIALS }, (_, trial) => run(plot, { trial }));
    });
    const broken = runs.find(({ outcomes }) => !outcomes.both);
    if (broken !== undefined) {
      return {
        verdict: 'right',
        message:
          'The commander is loyal, and lieutenant 1 does not obey it: it has one word against another, and cannot know whose is the lie.',
        run: broken,
        names: NAMES,
      };
    }
    const [first] = runs as [(typeof runs)[number]];
    const shows = { run: first, names: NAMES };
    const heard = first.messages.filter(({ from, to }) => from === 2 && to === 1);
    const truth = first.messages.find(({ from, to }) => from === 1 && to === 2);
    if (heard.length === 1 && JSON.stringify(heard[0]?.message) === JSON.stringify(truth?.message)) {
      return {
        verdict: 'known mistake',
        message:
          'It tells lieutenant 1 the truth, at least when the order is 1. What should lieutenant 1 hear instead?',
        ...shows,
      };
    }
    return {
      verdict: 'wrong',
      message:
        'Lieutenant 1 obeys its commander all the same. It has two votes, and a tie is a 0: with which order does one lie matter?',
      ...shows,
    };
  });
}

/** For traitors that leave it to chance. */
const TRIALS = 20;
