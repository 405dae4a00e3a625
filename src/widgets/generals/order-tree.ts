import { COMMANDER, lieutenants, type Path } from '../../protocols/byzantine/relay-paths.js';
import type { Bit } from '../../protocols/consensus/candidates.js';

/*
 * The orders of OM(m) without a run: what each lieutenant hears, and what it makes of it, from what traitors tell whom.
 */

export interface OrdersPlan {
  /** With the commander, which is node 0. */
  readonly nodes: number;
  /** The m of OM(m): how often orders are passed on. */
  readonly depth: number;
  readonly order: Bit;
  readonly traitors: readonly number[];
}

/** What the page and the cell both hold. */
export interface GeneralsState {
  readonly plan: OrdersPlan;
  /** The tellings that a traitor has turned round. */
  readonly lies: readonly string[];
}

/** An order as a lieutenant heard it, and what it takes it for when it has asked the others. */
export interface HeardOrder {
  /** Who has passed it on, the commander first. */
  readonly path: Path;
  /** Names the telling, in the list of lies. */
  readonly key: string;
  readonly said: Bit;
  readonly isLie: boolean;
  /** The majority of what was said and of what the others make of it; in the last round, what was said. */
  readonly bit: Bit;
  readonly others: readonly HeardOrder[];
}

/** @param lies the tellings in which a traitor turns round what it has heard: see `key` */
export function heardBy(
  lieutenant: number,
  { nodes, depth, order, traitors }: OrdersPlan,
  lies: readonly string[],
): HeardOrder {
  const keyOf = (path: Path, to: number): string => `${path.join('-')}>${to}`;
  const isLie = (path: Path, to: number): boolean =>
    traitors.includes(path.at(-1) as number) && lies.includes(keyOf(path, to));
  const said = (path: Path, to: number): Bit => {
    const heard = path.length === 1 ? order : said(path.slice(0, -1), path.at(-1) as number);
    return isLie(path, to) ? ((1 - heard) as Bit) : heard;
  };
  const heard = (path: Path): HeardOrder => {
    const tellers = path.length > depth ? [] : lieutenants(nodes, lieutenant, ...path);
    const others = tellers.map((teller) => heard([...path, teller]));
    const own = said(path, lieutenant);
    const ones = others.reduce<number>((sum, { bit }) => sum + bit, own);
    return {
      ...{ path, key: keyOf(path, lieutenant), said: own, isLie: isLie(path, lieutenant), others },
      bit: ones > (others.length + 1) / 2 ? 1 : 0,
    };
  };
  return heard([COMMANDER]);
}

/** Those who keep to the protocol, but for the commander. */
export const loyalOf = ({ nodes, traitors }: OrdersPlan): number[] => lieutenants(nodes, ...traitors);
