import { system } from '../../model/system.js';
import { COMMANDER } from '../../protocols/byzantine/relay-paths.js';
import { signatureKinds, signingWith } from '../../protocols/byzantine/signatures.js';
import { unsignedGeneral, withSignatures } from '../../protocols/byzantine/signed-messages.js';
import { experiment } from '../define-experiment.js';
import { requireDelayBound } from '../two-generals.js';
import { chooseTraitorIds, createTraitors, GENERALS, STRATEGY } from './assign-traitors.js';
import { consistencyOutcomes } from './interactive-consistency.js';
import { withRandomBit } from './random-input.js';
import type { Traitors } from './worst-case-search.js';

const NAME = 'signed-messages';

/**
 * The Byzantine generals with signed messages, SM(m) (slide "Byzantine Failures"); else as `oralMessages`. With at most m traitors
 * `both` hold for certain, however few the loyal ones are. A lieutenant that changes an order cannot sign it for the commander:
 * it is refused, and the lieutenant might as well have said nothing.
 *
 * @throws ArgumentError, when called, for a parameter out of range, more traitors than nodes, or the worst strategy where there are
 *   too many to search, with their number
 * @example
 * signedMessages({ nodes: 3, commander: 'traitor', strategy: 'split' }).exact          // { ic1: 1, ic2: 1, both: 1 }
 * sample(signedMessages({ nodes: 3, strategy: 'liar' }), { trials: 100 }).both.rate   // 1
 */
export const signedMessages = experiment({
  name: NAME,
  about: 'Byzantine generals who sign what they pass on: do the loyal ones agree?',
  slide: 'Byzantine Failures',
  parameters: {
    nodes: GENERALS.nodes,
    traitors: GENERALS.traitors,
    depth: {
      kind: 'whole',
      least: 0,
      most: 29,
      default: 1,
      about: 'm of SM(m): how often orders are passed on',
    },
    commander: GENERALS.commander,
    strategy: STRATEGY,
    signatures: {
      kind: 'word',
      choices: signatureKinds,
      default: 'ed25519',
      about: 'real signatures, or symbolic ones, which are faster',
    },
  },
  system: ({ nodes, traitors, depth, commander, strategy, signatures }, delay) => {
    const plain = unsignedGeneral(depth, requireDelayBound(delay, NAME) + 1);
    const loyal = (id: number) => (id === COMMANDER ? withRandomBit(plain) : plain);
    const signing = signingWith(signatures);
    const parts = (byzantine: Traitors, by = signing) => ({
      nodes,
      role: (id: number) => withSignatures(loyal(id), by),
      inputs: Array.from({ length: nodes }, () => 0),
      network: { delay },
      // Traitors lie first, and sign then.
      faults: {
        byzantine: Object.fromEntries(
          Object.entries(byzantine).map(([id, role]) => [id, withSignatures(role, by)]),
        ),
      },
      outcomes: consistencyOutcomes,
    });
    return parts(
      createTraitors({
        ...{
          nodes,
          traitors: chooseTraitorIds(NAME, nodes, traitors, commander, 'commander'),
          strategy,
          byClock: false,
          outcome: 'both',
        },
        ...{ loyal, given: () => plain },
        build: (byzantine) => system({ name: NAME, ...parts(byzantine, signingWith('symbolic')) }),
      }),
    );
  },
  exact: ({ traitors, depth }) => (traitors <= depth ? { ic1: 1, ic2: 1, both: 1 } : {}),
  means: (_, { trials, traffic }) => ({ messages: traffic.sent / trials }),
});
