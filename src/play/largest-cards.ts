/* Foresees how much room the nodes' states will need, so that a board's lanes need not grow under the player's pointer. */
import type { Position } from '../engines/state-space/fault-rules.js';
import { initialLocals } from '../engines/state-space/initial-local-states.js';
import type { Move } from '../engines/state-space/moves.js';
import { Replay } from '../engines/state-space/replay.js';
import type { Local } from '../model/step/local-step.js';
import { ProtocolError } from '../util/arguments/errors.js';
import { runMuted } from '../util/side-effects/mute-console.js';
import type { Game } from './game.js';
import { isUnknown } from './record-handler-results.js';
import { describeLocal, type StageNode } from './stage-view-model.js';

/** The parts of a node's card that change during a game. */
export type Card = Pick<StageNode, 'state' | 'decided'>;

/** Enough for six nodes to start and to hear from each other. */
const MAX_MOVES = 40;

/** Counts the characters of a card's fields. */
export const measureState = ({ state }: Card): number =>
  state.reduce((sum, { name, text }) => sum + name.length + text.length + 2, 0);

/** A changed field may also show its old value. */
const measureChange = ({ state }: Card): number => state.reduce((sum, { was = '' }) => sum + was.length, 0);
const measureCard = (card: Card): number => measureState(card) + measureChange(card);

/**
 * Returns each node's longest state, with its decision, in a short run without faults. Nodes with the same fields share
 * theirs, because in another run they may swap parts.
 */
export function findLargestCards(game: Game): Card[] {
  const largest = game.names.map((): Card => ({ state: [], decided: null }));
  try {
    runMuted(() => {
      const replayed = new Replay(game.system, initialLocals(game.system), 'lenient');
      for (let time = 0; time < MAX_MOVES; time++) {
        const before = replayed.position();
        const move = chooseOldestEvent(before);
        if (move === null || replayed.attempt(move, time) === null) return;
        for (const [node, local] of replayed.position().locals.entries()) {
          const earlier = before.locals[node] as Local;
          if (local === earlier || isUnknown(local.state)) continue;
          const [card, known] = [describeLocal(game, local, earlier), largest[node] as Card];
          const { state } = measureCard(card) >= measureCard(known) ? card : known;
          largest[node] = { state, decided: card.decided };
        }
      }
    });
  } catch (error) {
    // A faulty handler is reported when the player gets there.
    if (!(error instanceof ProtocolError)) throw error;
  }
  const listNames = ({ state }: Card): string => state.map(({ name }) => name).join();
  return largest.map((own) => {
    const peers = largest.filter((card) => listNames(card) === listNames(own));
    const [{ state } = own] = peers.toSorted((a, b) => measureCard(b) - measureCard(a));
    return { state, decided: own.decided ?? peers.find(({ decided }) => decided !== null)?.decided ?? null };
  });
}

function chooseOldestEvent({ locals, messages: [oldest], timers: [timer] }: Position): Move | null {
  const node = locals.findIndex(({ started }) => !started);
  if (node >= 0) return { move: 'start', node };
  if (oldest) return { move: 'deliver', from: oldest.from, to: oldest.to, message: oldest.message };
  return timer ? { move: 'timer', node: timer.node, name: timer.name } : null;
}
