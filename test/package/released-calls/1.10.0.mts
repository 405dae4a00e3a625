// Calls that compile with 1.10.0, for the declaration that 1.11.0 changed: the first parameter of `lossCurve`.
import { compare, type Figure, type LossCurveOptions, lossCurve, paxosRound, type Sweep, sweep, twoGenerals } from 'quorumlab';

const rows = compare(paxosRound, { loss: [0, 0.5] });
const swept = sweep(twoGenerals, { loss: [0, 0.5] });
type Outcome = 'both' | 'alone' | 'neither';
lossCurve(swept, { outcomes: 'both' });
lossCurve<Outcome>(swept, { outcomes: ['both', 'alone'], exact: (row) => ({ both: 1 - row.loss }) });
lossCurve<string>(rows, { outcomes: 'success' });
lossCurve({ Generals: swept, Paxos: sweep(paxosRound, { loss: [0, 0.5] }) });
// @ts-expect-error A misspelt outcome is refused.
lossCurve(swept, { outcomes: 'bth' });

export const wrap = <Name extends string>(own: Sweep<Name>, options: LossCurveOptions<Name>) => lossCurve(own, options);
export const wrapExplicitly = <Name extends string>(own: Sweep<Name>) => lossCurve<Name>(own);
export const forward = (...given: Parameters<typeof lossCurve>) => lossCurve(...given);
export const forwardAny = <Name extends string>(...given: Parameters<typeof lossCurve<Name>>) => lossCurve(...given);
export const titled: typeof lossCurve = (given, options) => lossCurve(given, { ...options, title: 'Mine' });
export const narrowed: (own: Sweep<Outcome>, options?: LossCurveOptions<Outcome>) => Figure = lossCurve;
export const figures = [swept, swept].map((one) => lossCurve(one));
export const later: Promise<Figure> = Promise.resolve(swept).then(lossCurve);
export const first: Parameters<typeof lossCurve<Outcome>>[0] = swept;
