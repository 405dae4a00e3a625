/* The edition of lab 2 in which oral messages and reliable broadcast had points. */
import { type AnyRole, checkRole } from '../../model/role.js';
import { assignment } from '../authoring/assignment.js';
import { checkOneTraitor, warmUpOral } from '../byzantine-lab/oral-messages.js';
import { BROADCAST_CHECKS, warmUpBroadcast } from '../byzantine-lab/reliable-broadcast.js';

export const oralOne = assignment<AnyRole>({
  name: 'oralOne',
  points: 4,
  checks: (answer) => checkOneTraitor(checkRole('Your general', answer)),
});

export const oralMany = assignment<(depth: number) => AnyRole>({
  ...warmUpOral.definition,
  name: 'oralMany',
  id: 'oralMany',
  points: 5,
});

export const reliableBroadcast = assignment<(traitors: number) => AnyRole>({
  ...warmUpBroadcast.definition,
  name: 'reliableBroadcast',
  id: 'reliableBroadcast',
  points: 6,
  checks: { ...BROADCAST_CHECKS, 'n = 3k + 1': { points: 4, run: BROADCAST_CHECKS['n = 3k + 1'] } },
});
