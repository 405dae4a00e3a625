import type { End, NodeEnd } from '../model/system.js';

/** Lists the nodes that are up and loyal. An outcome asks nothing of the others, whose states may be null or a traitor's. */
export const listCorrectNodes = ({ nodes }: End): NodeEnd[] =>
  nodes.filter(({ crashed, byzantine }) => !crashed && !byzantine);

/** Whether every node that is up and loyal has decided. */
export const haveDecided = (end: End): boolean =>
  listCorrectNodes(end).every(({ decided }) => decided !== undefined);
