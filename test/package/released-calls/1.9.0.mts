// Calls that compile with 1.9.0, for the declarations that 1.10.0 changed.
import { challenge, compare, consistency, Figure, type FigureParts, type LossCurveOptions, lossCurve, type Sweep, sweep, twoGenerals, twoGeneralsResend } from 'quorumlab';
import { type Ended, type Game, gameOf, type Stage, stageOf, wayOn } from 'quorumlab/play';
import { checkLayout, checkPicture, type Drawing, type Output } from 'quorumlab-export';
import { writeBlocks, writeHtml } from 'quorumlab-export/report/html';

// The option `exact` of `lossCurve`.
const rows = compare(twoGeneralsResend, { tries: [1, 3], loss: [0, 0.5] });
const swept = sweep(twoGenerals, { loss: [0, 0.5] });
type Formula<Outcome extends string = string> = Exclude<LossCurveOptions<Outcome>['exact'], false | undefined>;
declare const named: Formula<'success' | 'unsafe'>;
declare const typed: LossCurveOptions<'success' | 'unsafe'>;
lossCurve(rows, { exact: (row) => ({ success: 1 - row.loss, unsafe: 0 }) });
lossCurve(rows, { exact: (row) => ({ success: row.loss === 0 ? 1 : undefined }) });
lossCurve(rows, { exact: (row) => twoGenerals.exact({ messages: 2, loss: row.loss }) });
lossCurve(rows, { exact: () => ({ success: 1 }) as const });
lossCurve(rows, { outcomes: 'success', exact: () => ({ success: 1, unsafe: 0 }) });
lossCurve(rows, { outcomes: 'success', exact: (row) => ({ success: 1 - row.loss, unsafe: 0 }) });
lossCurve(rows, { outcomes: ['success', 'unsafe'], exact: () => ({ unsafe: 0 }) });
lossCurve(rows, { outcomes: 'success', exact: (row) => (row.tries === 1 ? { success: 1 } : { unsafe: 0 }) });
lossCurve(rows, { outcomes: 'success', exact: named });
lossCurve(rows, { exact: named });
lossCurve(rows, typed);
lossCurve(rows, { ...typed, outcomes: 'unsafe' });
lossCurve(swept, { exact: (row) => ({ both: (1 - row.loss) ** 2 }) });
lossCurve(swept, { outcomes: 'both', exact: (row) => ({ alone: row.loss }) });
lossCurve<'success' | 'unsafe'>(rows, { exact: named });
interface Rates { success: number; unsafe: number }
declare const rates: Rates;
lossCurve(rows, { exact: () => rates });
lossCurve(rows, { exact: (row): Rates => ({ success: 1 - row.loss, unsafe: 0 }) });
lossCurve(rows, { exact: (): Partial<Rates> => ({}) });
export const draw = <Outcome extends string>(own: Sweep<Outcome>, options: LossCurveOptions<Outcome>) => lossCurve(own, { ...options, level: 0.9 });
export const plotTyped = (exact: LossCurveOptions['exact']) => lossCurve(swept, { exact });
export const plotFormula = (exact: Formula) => lossCurve(sweep(twoGenerals, { loss: [0, 0.5] }), { exact, outcomes: 'both' });
export const drawExact = <Outcome extends string>(exact: Formula<Outcome>) => lossCurve(rows, { exact });
export const drawRates = <Outcome extends string>(own: Sweep<Outcome>, given: Record<Outcome, number>) => lossCurve(own, { exact: () => given });
export const wrap = <Outcome extends string>(exact: Formula<Outcome>): LossCurveOptions<Outcome> => ({ exact });
export const unwrap = <Outcome extends string>({ exact }: LossCurveOptions<Outcome>): false | undefined | Formula<Outcome> => exact;
export const readOutcome = <Outcome extends string>(options: LossCurveOptions<Outcome>, name: Outcome) => (options.exact ? (options.exact({ loss: 0 }) as { [key in Outcome]?: number })[name] : 0);
declare function listOutcomes<Outcome extends string>(options: LossCurveOptions<Outcome>): Outcome[];
export const fromOptions: ('success' | 'unsafe')[] = listOutcomes(typed);
const inferredOutcomes = listOutcomes({ exact: () => ({ decided: 1 }) });
export const fromFormula: 'decided'[] = inferredOutcomes;
export type SuccessRate = ReturnType<Formula<'success'>>['success'];
export const readSuccess = <Outcome extends string>(formula: Formula<Outcome | 'success'>) => formula({ loss: 0 }).success;
export const readRates = <Outcome extends string>(formula: Formula<Outcome>): number | { readonly [name in Outcome]?: number } => formula({ loss: 0 });
export const readNarrowed = <Outcome extends string>(formula: Formula<Outcome>, name: Outcome): number | undefined => { const result = formula({ loss: 0 }); return typeof result === 'number' ? result : result[name]; };
export const loosen = <Outcome extends string>(options: LossCurveOptions<Outcome>): LossCurveOptions => options;
export const unnarrowed: number | undefined = named({ loss: 0 }).unsafe;
export interface OwnOptions extends LossCurveOptions<'success'> { readonly exact: (row: { loss: number }) => number }
export class Preset implements LossCurveOptions<'success'> { exact({ loss }: { loss: number }) { return { success: 1 - loss }; } }
lossCurve(rows, new Preset());

// The constructor of `Figure`.
const parts: FigureParts = { name: 'mine', data: [{ type: 'bar', y: [1] }], layout: {}, alt: 'Bars', caption: 'Bars.', rows: [] };
const figure = new Figure(parts);
new Figure({ name: 'mine', data: [{ type: 'bar' }], layout: { width: 300 }, alt: '', caption: '', rows: [{ x: 1 }] });
new Figure({ ...figure, caption: 'Another.' });
new Figure(figure);
new Figure({ ...parts, crossings: [{ line: 'a', direction: 'falls', value: 0, low: 0, high: 1, exact: false }] });
new Figure({ ...parts, relayout: (size) => ({ data: parts.data, layout: { width: size.width } }) });
export const figureFields: [string, unknown, unknown, number] = [figure.name, figure.layout.title, figure.data[0].type, figure.rows.length];
export const argument: ConstructorParameters<typeof Figure>[0] = parts;
export const readName = (given: ConstructorParameters<typeof Figure>[0]): string => given.name;
export const instance: InstanceType<typeof Figure> = figure;
export const createFigure = (...given: ConstructorParameters<typeof Figure>) => new Figure(...given);
export const figureClass: new (given: FigureParts) => Figure = Figure;
export const constructed: Figure = Reflect.construct(Figure, [parts]);
const toFactory = <Input, Made>(Class: new (input: Input) => Made) => (input: Input) => new Class(input);
export const figures: Figure[] = [parts].map(toFactory(Figure));
export class PlainFigure extends Figure {}
export class NumberedFigure extends Figure { constructor(given: FigureParts, readonly number = 1) { super({ ...given, caption: `${number}. ${given.caption}` }); } }
export class CopiedFigure extends Figure { constructor(given: FigureParts) { super(given); } }
export const subclasses: (typeof Figure)[] = [Figure, PlainFigure, CopiedFigure, NumberedFigure];
export const derived: Figure[] = [new PlainFigure(parts), new NumberedFigure(parts, 2)];

// `Game` and `Ended`.
const game = gameOf(twoGenerals(), { properties: [consistency] });
const { given, faults, system, rules, properties, atRest, lasting, names, shows, goal, hints, asks, isAll } = game;
export const rebuilt: Game = { given, faults, system, rules, properties, atRest, lasting, names, shows, goal, hints, asks, isAll };
export const changed: Game = { ...game, hints: false, isReview: true };
export const satisfying = { ...game, goal: 'Split them.' } satisfies Game;
export interface ScoredGame extends Game { readonly score: number }
export const score = <Played extends Game>(played: Played): Played & ScoredGame => ({ ...played, score: 0 });
export const played = [stageOf(score<Game>(rebuilt), []), wayOn({ ...game, lasting: 3 }, []), [game].map((one) => stageOf(one, []))];
export const flags: (boolean | undefined)[] = [game.isAll, game.isReview, game.isRepair];
export const ended: Ended = { name: 'consistency', kind: 'always', after: 3, result: 'won' };
export const stage: Stage = { ...stageOf(game, []), ended: { ...ended, result: 'lost' } };
export class Victory implements Ended { readonly name = 'consistency'; readonly kind = 'always'; readonly after = 1; readonly result = 'won'; }
export interface TimedEnd extends Ended { readonly seconds: number }
export const plainEnd: { name: string; kind: string; after: number; result: string } | null = stageOf(game, []).ended;
export const endFields: (string | number)[] = Object.values(ended);
export const labels: Record<Ended['result'], string> = { won: 'Won', lasted: 'Lasted', lost: 'Lost', shown: 'Shown' };

// The names of the challenges.
type ChallengeName = Parameters<typeof challenge>[0];
export const chosen: ChallengeName[] = ['slow or dead', 'nobody decides', 'three generals'];
export const link: string = challenge('slow or dead').link;
export const start = (name: ChallengeName) => challenge(name);

// `checkLayout` of the export package.
declare const drawing: Drawing;
export const problems: Promise<readonly string[]> = checkLayout(drawing);
export const spread = checkLayout({ ...drawing, layout: {} });
export const mapped: Promise<readonly string[]>[] = [drawing].map(checkLayout);
export const chained: Promise<readonly string[]> = Promise.resolve(drawing).then(checkLayout);
export const checks: ((drawing: Drawing, size: Output) => Promise<readonly string[]>)[] = [checkPicture, checkLayout];
export const stub: typeof checkLayout = async ({ data }) => data.map(String);
export const logged = (...given: Parameters<typeof checkLayout>) => checkLayout(...given);
export const layoutArguments: Parameters<typeof checkLayout> = [drawing];
export const applied = (...given: Parameters<typeof checkLayout>): [Drawing] => given;

// The blocks of a report.
type Block = Parameters<typeof writeBlocks>[0][number];
declare const image: Extract<Block, { type: 'figure' }>['image'];
const blocks: Block[] = [
  { type: 'code', lines: [[{ type: 'text', text: 'run()' }]] },
  { type: 'figure', image, caption: [] },
  { type: 'table', rows: [], hasHeader: false, widths: [], caption: [], sequel: [] },
];
export const html: string = writeBlocks([{ type: 'output', lines: [] }, ...blocks]);
export const page: string = writeHtml({ title: [], author: '', date: '', paper: 'a4', blocks: blocks.map((block) => (block.type === 'table' ? { ...block, hasHeader: true } : block)) });
export const lineCounts: number[] = blocks.map((block) => (block.type === 'code' ? block.lines.length : 0));
export interface NumberedTable extends Extract<Block, { type: 'table' }> { readonly number: number }
