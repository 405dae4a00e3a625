/** A page shows all outputs at once, so the result of a guess is folded until the reader asks for it. */
import type { Section } from '../caption-subjects.js';
import { type Block, COLORS, toPlainText } from '../document-model.js';

export const RESULT_LABEL = 'Make your guess, then show the result';

const isGuess = (block: Block): boolean =>
  block.type === 'paragraph' &&
  /(^|\s)Guess\./.test(toPlainText(block.content.filter((inline) => inline.type === 'text' && inline.bold)));

const startsTopic = (block: Block): boolean => block.type === 'heading' || isGuess(block);

/** Joins the sections. A fold holds the cells after a guess up to its result, and the text that discusses it. */
export function foldGuessResults(sections: readonly Section[]): Block[] {
  const all = sections.flatMap(({ cell, blocks }) => blocks.map((block) => ({ cell, block })));
  const blocks: Block[] = [];
  for (let next = all.shift(); next !== undefined; next = all.shift()) {
    blocks.push(next.block);
    if (!isGuess(next.block)) continue;
    const end = all.findIndex(({ block }) => startsTopic(block));
    const topic = end === -1 ? [...all] : all.slice(0, end);
    const outputs = topic.filter(({ cell }) => cell.outputs.length > 0);
    const result = outputs.findLast(({ cell }) => /\bguess(ed\(|[:,]| \})/.test(cell.source)) ?? outputs[0];
    if (result === undefined) continue;
    const discussion = topic.find(({ cell }) => cell.type === 'markdown' && cell.number > result.cell.number);
    const folded = all.splice(0, topic.findLastIndex(({ cell }) => cell === (discussion ?? result).cell) + 1);
    // The rest of the guess's own cell is still part of the question.
    for (const { block } of folded.splice(
      0,
      folded.findIndex(({ cell }) => cell.type === 'code'),
    ))
      blocks.push(block);
    blocks.push({
      type: 'quote',
      color: COLORS.rule,
      summary: RESULT_LABEL,
      blocks: folded.map(({ block }) => block),
    });
  }
  return blocks;
}
