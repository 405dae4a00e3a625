import { system } from '../../model/system.js';
import { COMMANDER } from '../../protocols/byzantine/relay-paths.js';
import { signatureKinds, signingWith } from '../../protocols/byzantine/signatures.js';
import { unsignedGeneral, withSignatures } from '../../protocols/byzantine/signed-messages.js';
import { experiment } from '../define-experiment.js';
import { requireDelayBound } from '../parameter-checks.js';
import {
  chooseTraitorIds,
  createTraitors,
  GENERALS,
  meanMessages,
  STRATEGY,
  withRandomBit,
} from './assign-traitors.js';
import { consistencyOutcomes } from './interactive-consistency.js';
import type { Traitors } from './worst-case-search.js';

const NAME = 'signed-messages';

/**
 * The Byzantine generals with signed messages, SM(m) (slide "Byzantine Failures"), set up like `oralMessages`. With at
 * most m traitors, `both` is guaranteed for any number of loyal generals. A lieutenant that alters an order cannot
 * forge the commander's signature, so the order is dropped as if it had never been sent.
 *
 * @throws ArgumentError if a parameter is out of range, `traitors` exceeds `nodes`, or the search for the `worst`
 *   strategy is too large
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
      // Traitors alter a message first, and then sign it.
      faults: {
        byzantine: Object.fromEntries(
          Object.entries(byzantine).map(([id, role]) => [id, withSignatures(role, by)]),
        ),
      },
      outcomes: consistencyOutcomes,
    });
    return parts(
      createTraitors({
        nodes,
        traitors: chooseTraitorIds(NAME, nodes, traitors, commander, 'commander'),
        strategy,
        byClock: false,
        outcome: 'both',
        loyal,
        given: () => plain,
        build: (byzantine) => system({ name: NAME, ...parts(byzantine, signingWith('symbolic')) }),
      }),
    );
  },
  exact: ({ traitors, depth }) => (traitors <= depth ? { ic1: 1, ic2: 1, both: 1 } : {}),
  means: meanMessages,
});
