/* The draft of the assignment repairedKing, and the edits that repair its three bugs. */
import { notebooks } from '../../notebooks/load-notebooks.ts';
import type { Edit } from '../shared/edit-cell.js';

const { cells } = notebooks.find(({ file }) => file.startsWith('09b-'))!;
const readCell = (cell: string): string => cells.find(({ id }) => id === cell)!.source;
const [draftKing] = readCell('repair-answer')
  .replace(/^import .*/, '')
  .split('// To see the first attack');
export const DRAFT = `import { machine } from 'quorumlab';\n${readCell('repair-draft')}\n${draftKing}`;

export const REPAIRS: Record<string, Edit> = {
  'the threshold for proposing': ['> node.nodes / 2', '>= node.nodes - traitors'],
  'the threshold for being sure': [
    'if (proposals > traitors) me.isSure',
    'if (proposals > 2 * traitors) me.isSure',
  ],
  "the king's identity": ["'King', 1).length > 0", "'King', 1).includes(me.phase)"],
};
