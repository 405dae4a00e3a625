import { type AskedChance, chanceFinding } from '../shared/check-probability-formula.js';
import { type Feedback, feedback } from '../shared/feedback.js';

/**
 * 8.1: the chance that a live node is suspected, where a message takes 1 ms on average (an exponential law), and is lost with
 * probability `loss`. Right is loss + (1 − loss) e^(−timeout).
 */
export function wronglySuspected(answer: (timeout: number, loss: number) => number): Feedback {
  return feedback('8.1', 2, () =>
    chanceFinding(answer, {
      call: 'wronglySuspected(timeout, loss)',
      points: [0, 0.1, 1, 2.5, 6].flatMap((timeout) => [0, 0.1, 0.377, 1].map((loss) => [timeout, loss])),
      exact: (timeout, loss) => loss + (1 - loss) * Math.exp(-timeout),
      mistakes: MISTAKES,
      right: 'A heartbeat is lost, or else it is slow. A longer timeout helps against the second only.',
      hint: 'In which two ways can a heartbeat fail to come in time? The second needs that the first has not happened.',
    }),
  );
}

const MISTAKES: AskedChance['mistakes'] = [
  {
    formula: (timeout) => Math.exp(-timeout),
    message:
      'That is the chance that a message is slow, if none is lost. A lost one does not come in time either.',
  },
  {
    formula: (timeout, loss) => loss + Math.exp(-timeout),
    message: 'That counts some heartbeats twice: one that is lost cannot be slow as well.',
  },
  {
    formula: (timeout, loss) => (1 - loss) * Math.exp(-timeout),
    message: 'That is the chance that it was only slow. The lost ones are missing.',
  },
  {
    formula: (timeout, loss) => loss * Math.exp(-timeout),
    message: 'That would be lost and slow at once. Either of them is enough.',
  },
  {
    formula: (timeout, loss) => (1 - loss) * (1 - Math.exp(-timeout)),
    message: 'That is the chance that the heartbeat comes in time: the other way round.',
  },
  {
    formula: (_, loss) => loss,
    message:
      'That would be right if delays had a bound, and the timeout were longer. Here a message can always be slower.',
  },
  {
    formula: (timeout, loss) => loss + (1 - loss) * (1 - Math.exp(-timeout)),
    message: 'e^(−timeout) is the chance of a delay that is longer than the timeout, not of a shorter one.',
  },
  {
    formula: (timeout, loss) => 100 * (loss + (1 - loss) * Math.exp(-timeout)),
    message: 'That is right in per cent. A probability is asked for: a number from 0 to 1.',
  },
];
