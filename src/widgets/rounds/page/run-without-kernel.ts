import { viewPosition } from '../../../play/rounds/play-out.js';
import type { Position } from '../../../play/rounds/position.js';
import { judgeStored, NotStored, restoreSteps } from '../../../play/rounds/stored-steps.js';
import type { Model } from '../../page/model.js';
import { describeHint } from '../describe-hint.js';
import type { Request, RoundsState } from '../widget-state.js';

const NEEDS_KERNEL =
  'This page has stored only a part of the game. Run the cell in a notebook to go further.';

/** Answers the requests of a stored game in place of the kernel. It does nothing for a game that has one. */
export function answerFromStoredSteps(model: Model<RoundsState>): void {
  const stored = model.get('stored');
  if (stored === null) return;
  const { steps: recorded, hint } = stored;
  const rules = model.get('rules');
  const steps = restoreSteps(recorded, rules);
  const saved = model.get('view');

  function show(position: Position): void {
    // The saved position needs no judging, so it can be reached again whatever the properties are.
    const isSaved = JSON.stringify(position) === JSON.stringify(saved.position);
    const setup = { rules, names: model.get('names') };
    model.set(
      'view',
      isSaved ? saved : viewPosition(steps, setup, position, (history) => judgeStored(recorded, history)),
    );
  }

  function fulfil(request: Request): string {
    if (request.wants === 'view') {
      show(request.position);
      return '';
    }
    if (hint === null) throw new NotStored();
    if (hint.status === 'win') show(hint.position);
    return describeHint(hint, { rules, restriction: model.get('restriction') });
  }

  model.on('change:request', () => {
    const request = model.get('request') as Request;
    let notice = NEEDS_KERNEL;
    try {
      notice = fulfil(request);
    } catch (error) {
      if (!(error instanceof NotStored)) throw error;
    }
    model.set('reply', { number: request.number, notice });
  });
}
