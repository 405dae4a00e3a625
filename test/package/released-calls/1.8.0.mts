// Calls that compile with 1.8.0, for the declarations that 1.9.0 changed: the result of `exact`, and the options of games.
import { type CurveOptions, compare, consistency, curve, experiment, type LossCurveOptions, lossCurve, type PlayOptions, play, type System, silent, sweep, system, twoGenerals, twoGeneralsResend } from 'quorumlab';
import { type Game, type GameOptions, gameOf, stageOf, wayOn } from 'quorumlab/play';

const rows = compare(twoGeneralsResend, { tries: [1, 3], loss: [0, 0.5] });
const swept = sweep(twoGenerals, { loss: [0, 0.5] });
const own = [{ loss: 0, tries: 2, success: 1, isLong: true }];
const generals: System = twoGenerals();
type Formula<Outcome extends string = string> = Exclude<LossCurveOptions<Outcome>['exact'], false | undefined>;
declare const named: Formula<'success' | 'unsafe'>;
declare const loose: Formula;
declare const either: number | { success: number };
declare const branded: number & { readonly unit: 'probability' };
enum Level { None, All }

// A formula that returns a number in one branch, and an object in another.
lossCurve(rows, { exact: ({ loss, tries }) => (tries === 1 ? { success: (1 - loss) ** 2, unsafe: loss * (1 - loss) } : 1 - loss ** tries) });
lossCurve(rows, { exact: ({ tries }) => (tries === 1 ? 0.5 : { success: 0.5 }) });
lossCurve(rows, { exact: () => either });
lossCurve(rows, { exact: (): number | { success: number; unsafe?: number } => 1 });
lossCurve(rows, { exact: (): number | Record<string, number> => 1 });
lossCurve(rows, { exact: (row: { loss: number }) => (row.loss === 0 ? 1 : { success: 1 - row.loss }) });
lossCurve(rows, { exact: (row) => (row.protocol === 'mine' ? 1 - row.loss : {}) });
lossCurve(rows, { exact(row) { if (row.tries === 1) return { unsafe: row.loss }; if (row.tries === 2) return { success: 1 }; return 0; } });
lossCurve(rows, { exact: (row) => (row.loss === 0 ? 1 : twoGenerals.exact({ messages: 2, loss: row.loss })) });
lossCurve(rows, { outcomes: ['success', 'unsafe'], exact: (row) => (row.tries === 1 ? { success: 1 - row.loss, unsafe: 0 } : 1 - row.loss) });
lossCurve(rows, { outcomes: 'unsafe', exact: (row) => (row.tries === 1 ? { success: 1 - row.loss, unsafe: 0 } : row.loss) });
lossCurve(swept, { exact: (row) => (row.loss === 0 ? 1 : { both: (1 - row.loss) ** 2 }) });
lossCurve([swept, swept], { exact: (row) => (row.loss === 0 ? 1 : { both: (1 - row.loss) ** 2 }) });
lossCurve({ Mine: swept }, { exact: (row) => (row.loss === 0 ? 1 : { both: (1 - row.loss) ** 2 }) });
lossCurve(own, { exact: (row) => (row.isLong ? 1 - row.loss : { success: 0 }) });
lossCurve<'success'>(rows, { exact: (row) => (row.tries === 1 ? 1 - row.loss : { success: 0 }) });
const mixed = ({ loss }: { loss: number }) => (loss === 0 ? 1 : { success: 1 - loss });
lossCurve(rows, { exact: mixed });
const mixedOptions = { exact: mixed, level: 0.9 };
lossCurve(rows, mixedOptions);
lossCurve(rows, { ...mixedOptions, failure: true });
export const drawMixed = (exact: (row: { loss: number }) => number | { success: number }) => lossCurve(rows, { exact });
interface Rates { success: number; unsafe: number }
declare const rates: Rates;
lossCurve(rows, { exact: (row) => (row.loss === 0 ? 1 : rates) });
declare function listOutcomes<Outcome extends string>(options: LossCurveOptions<Outcome>): Outcome[];
const inferredOutcomes = listOutcomes({ exact: mixed });
export const fromFormula: 'success'[] = inferredOutcomes;

// The formulas of an experiment and a system, whose branches may have different outcomes.
experiment({
  name: 'mine',
  about: 'Two generals.',
  slide: 'none',
  parameters: { loss: { kind: 'probability', default: 0.2, about: 'the loss rate' } },
  system: () => ({ nodes: 2, role: silent, outcomes: { success: () => true, unsafe: () => false } }),
  exact: ({ loss }) => (loss === 0 ? { success: 1, unsafe: 0 } : loss === 1 ? { success: 0 } : {}),
});
system({ nodes: 2, role: silent, outcomes: { success: () => true }, exact: own[0].isLong ? { success: 1 } : {} });

// Other inferred formulas.
lossCurve(rows, { exact: (row) => 1 - row.loss ** row.tries });
lossCurve(rows, { exact: ({ loss }: { loss: number }): number => 1 - loss });
lossCurve(rows, { exact: ({ tries }) => (tries === 1 ? { success: 0.5 } : {}) });
lossCurve(rows, { exact: () => branded });
lossCurve(rows, { exact: () => Level.All });
lossCurve(rows, { exact: Math.random });
lossCurve(rows, { exact: (): Record<string, number> => ({ success: 1 }) });
lossCurve(rows, { exact: false, outcomes: ['success', 'unsafe'] });
lossCurve(rows, { outcomes: 'unsafe', exact: (row) => row.loss * (1 - row.loss) });
lossCurve(own, { by: 'tries', exact: (row) => (row.isLong ? 1 : 1 - row.loss) });
lossCurve(swept, { exact: (row) => (1 - row.loss) ** 2 });
curve(own, { x: 'loss', y: 'success', exact: (loss) => 1 - loss });

// Annotated options, and wrappers.
export const list: LossCurveOptions<'success'>[] = [{}, { exact: false }, { exact: () => 0.5 }, { exact: () => ({ success: 0.5 }) }, { exact: mixed }];
export const checked = { exact: (row) => 1 - row.loss } satisfies LossCurveOptions;
export const generic = <Outcome extends string>(rate: number): LossCurveOptions<Outcome> => ({ exact: () => rate });
export const genericObject = <Outcome extends string>(rates: { [name in Outcome]?: number }): LossCurveOptions<Outcome> => ({ exact: () => rates });
export const forwarded = <Outcome extends string>(formula: Formula<Outcome>): LossCurveOptions<Outcome> => ({ exact: (row) => formula(row) });
export const widened: LossCurveOptions = {} as LossCurveOptions<'success'>;
export const wider: LossCurveOptions<'success' | 'unsafe'> = {} as LossCurveOptions<'success'>;
export const oddName: LossCurveOptions<'length' | 'no loss'> = { exact: () => 0.5 };
export const curves: CurveOptions<(typeof own)[number]>['exact'][] = [(x: number) => x, [(x: number) => x, null]];

// Reading a formula's result.
export const read: number | undefined = ((result) => (typeof result === 'number' ? result : result.success))(named({ loss: 0 }));
export const readLoose: number | undefined = ((result) => (typeof result === 'number' ? 1 - result : result.decided))(loose({ loss: 0 }));
export const readObject: number | undefined = ((result) => (typeof result === 'object' ? result.unsafe : result * 100))(named({ loss: 0 }));
export const stored: number | { readonly success?: number; readonly unsafe?: number } = named({ loss: 0 });
export const cast: string = (named({ loss: 0 }) as number).toFixed(2) + (loose({}) as { success: number }).success;
export const results: ReturnType<Formula<'success'>>[] = [0, 0.5, {}, { success: 1 }];
export const asPlain: (row: { loss: number }) => number | { success?: number } = named;
export const onlyNumber: Extract<ReturnType<Formula>, number> = 0.5;

// The options of games.
play(generals, { names: ['A', 'B'], properties: [consistency], shows: { sent: 'sent' }, goal: 'Split them.', hints: false });
export const options: PlayOptions = { ...({ faults: { lose: 1 } } satisfies GameOptions), from: [] };
export interface TitledOptions extends PlayOptions { readonly title: string }
export const picked: Pick<GameOptions, 'names' | 'goal'> & Omit<PlayOptions, 'names' | 'goal'> = { names: ['A', 'B'] };
export const game: Game = { ...gameOf(generals, { properties: [consistency] }), hints: false };
export const action: string | undefined = game.wording?.timers?.wait;
export const used = [stageOf(game, []), wayOn(game, []), play(generals).link];
