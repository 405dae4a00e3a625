/** Compares and merges the text of one cell. */
// JupyterLab loads this file without a bundler, so it cannot import a package by name.
import { diffArrays } from '../node_modules/diff/libesm/diff/array.js';

/**
 * Says that `items` replace the stretch from `start` up to `end`.
 * @typedef {{ start: number, end: number, items: string[] }} Change
 */

/**
 * Finds the one stretch of `from` that `to` replaces.
 * @param {string[]} from
 * @param {string[]} to
 * @returns {Change}
 */
export function findChange(from, to) {
  const most = Math.min(from.length, to.length);
  let [start, tail] = [0, 0];
  while (start < most && from[start] === to[start]) start++;
  while (start + tail < most && from.at(-1 - tail) === to.at(-1 - tail)) tail++;
  return { start, end: from.length - tail, items: to.slice(start, to.length - tail) };
}

/** Beyond this many pairs of items, as in pasted data, a comparison would hold up the page. */
const MAX_PAIRS = 4_000_000;

/**
 * Lists the changes that turn `from` into `to` and keep a longest common subsequence.
 * @param {string[]} from
 * @param {string[]} to
 * @returns {Change[]}
 */
export function listChanges(from, to) {
  const whole = findChange(from, to);
  const [old, next] = [from.slice(whole.start, whole.end), whole.items];
  if (old.length * next.length > MAX_PAIRS) return [whole];
  /** @type {Change[]} */
  const changes = [];
  let position = whole.start;
  for (const { added, removed, value } of diffArrays(old, next)) {
    const start = position;
    if (!added) position += value.length;
    if (!added && !removed) continue;
    // An addition follows the removal at its place, and the two are one change.
    const last = changes.at(-1);
    if (added && last?.end === start) last.items = value;
    else changes.push({ start, end: position, items: added ? value : [] });
  }
  return changes;
}

/**
 * `doubled` has the lines of both versions, wherever both have stayed.
 * @typedef {{ text: string, doubled: string[] }} MergedText
 */

const split = (/** @type {string} */ text) => (text === '' ? [] : text.split('\n'));

/**
 * Applies the changes of both sides. Where they have changed the same lines, both versions stay, and ours comes second.
 * @param {string} base
 * @param {string} ours
 * @param {string} theirs
 * @returns {MergedText}
 */
export function mergeText(base, ours, theirs) {
  if (ours === base || ours === theirs) return { text: theirs, doubled: [] };
  if (theirs === base) return { text: ours, doubled: [] };
  const lines = split(base);
  const changes = [theirs, ours]
    .flatMap((text, side) => listChanges(lines, split(text)).map((change) => ({ ...change, side })))
    .sort((a, b) => a.start - b.start || a.end - b.end);

  const parts = [];
  const doubled = [];
  let done = 0;
  for (const { start, end, members } of groupOverlapping(changes)) {
    const [first = [], second = []] = [0, 1].map((side) => {
      const own = members.filter((change) => change.side === side);
      return own.length > 0 ? applyChanges(lines, own, start, end) : [];
    });
    // The lines with which both versions start or end appear once.
    const change = findChange(first, second);
    parts.push(lines.slice(done, start), first.slice(0, change.end), change.items, first.slice(change.end));
    if (change.end > change.start && change.items.length > 0)
      doubled.push(first.slice(change.start, change.end), change.items);
    done = end;
  }
  return { text: [...parts, lines.slice(done)].flat().join('\n'), doubled: doubled.flat() };
}

/**
 * Adds the lines of an earlier text that the present one lacks, and removes nothing. Where a line has been replaced, both
 * versions stay, and the present one comes second.
 * @param {string} earlier
 * @param {string} present
 * @returns {MergedText}
 */
export function restoreText(earlier, present) {
  const lines = split(present);
  /** @type {string[][]} */
  const doubled = [];
  const changes = listChanges(lines, split(earlier)).map((change) => {
    const [old, later] = [[...change.items], lines.slice(change.start, change.end)];
    if (!hasLostText(old.join('\n'), later.join('\n'))) return { ...change, items: later };
    // At either end, a line that contains its other version stands for both.
    const head = takeLongerLines(old, later);
    const tail = takeLongerLines(old.reverse(), later.reverse()).reverse();
    const both = [...old.reverse(), ...later.reverse()];
    if (old.length > 0 && later.length > 0) doubled.push(both);
    return { ...change, items: [...head, ...both, ...tail] };
  });
  const text = changes.length > 0 ? applyChanges(lines, changes, 0, lines.length).join('\n') : present;
  return { text, doubled: doubled.flat() };
}

/**
 * Removes the first lines of both lists for as long as one contains the other, and returns the longer of each pair.
 * @param {string[]} old
 * @param {string[]} later
 */
function takeLongerLines(old, later) {
  const lines = [];
  while (old[0] !== undefined && later[0] !== undefined) {
    if (!hasLostText(old[0], later[0])) lines.push(later[0]);
    else if (!hasLostText(later[0], old[0])) lines.push(old[0]);
    else break;
    old.shift();
    later.shift();
  }
  return lines;
}

/**
 * Whether a text still has each of these lines, in this order, although they may have been typed on.
 * @param {string} text
 * @param {string[]} lines
 */
export function hasLines(text, lines) {
  const wanted = lines.filter((line) => line.trim() !== '');
  let found = 0;
  for (const line of split(text))
    if (found < wanted.length && !hasLostText(wanted[found] ?? '', line)) found++;
  return found === wanted.length;
}

/**
 * Groups the changes that concern the same lines, or that insert at the same place.
 * @template {Change} T
 * @param {T[]} changes sorted by position
 */
function groupOverlapping(changes) {
  /** @type {{ start: number, end: number, members: T[] }[]} */
  const groups = [];
  for (const change of changes) {
    const last = groups.at(-1);
    if (last && (change.start < last.end || change.end === last.start)) {
      last.members.push(change);
      last.end = Math.max(last.end, change.end);
    } else groups.push({ start: change.start, end: change.end, members: [change] });
  }
  return groups;
}

/**
 * Returns what the changes make of the lines from `start` up to `end`.
 * @param {string[]} lines
 * @param {Change[]} changes
 * @param {number} start
 * @param {number} end
 */
function applyChanges(lines, changes, start, end) {
  const parts = changes.flatMap((change, i) => [
    lines.slice(changes[i - 1]?.end ?? start, change.start),
    change.items,
  ]);
  return [...parts, lines.slice(changes.at(-1)?.end, end)].flat();
}

/**
 * Whether `after` lacks a word or a sign of `before`. Typing on, even within a word, and changes of spacing lose nothing.
 * @param {string} before
 * @param {string} after
 */
export function hasLostText(before, after) {
  if (before === after) return false;
  const { start, end } = findChange([...before], [...after]);
  if (start === end) return false;
  const [old = [], next = []] = [before, after].map((text) => text.match(/[\p{L}\p{N}]+|\S/gu) ?? []);
  let found = 0;
  for (const word of next) if (word === old[found]) found++;
  return found < old.length;
}
