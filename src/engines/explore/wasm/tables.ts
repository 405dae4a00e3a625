/*
 * The tables that say what each bit of a state means, and what each step adds. `src/engines/explore/packed-states/transition-tables.ts` fills them in.
 * Each of these variables is an address, or a number, that is set from outside.
 */

/** For each node: the place of its local state in a packed state (address, shift, mask); the size of a row; the row of local state 0. */
export let nodes: u32 = 0, nodesEnd: u32 = 0;
export const NODE: u32 = 20;
/*
 * A row is what a node does in one local state. It begins with what is true of that state. Then, for reductions, there
 * are two masks of pending events, each as long as a state: those that still matter, and those that are enough. Then
 * there is an entry for each event of the node.
 */
export const DECIDED: u32 = 1, STARTS: u32 = 2;
export const LIVE: u32 = 8;
/*
 * An entry is 0 where nobody has asked for it yet, and NEVER where the event cannot happen. Else it is the address of a
 * step, with the lowest bits set where the node has decided after it, where other outcomes follow, and where it sends into FIFO
 * channels.
 *
 * A step is what to add to a state; a mask of the bits that must be 0 before, so that no field overflows; the entry of the
 * next outcome, and the address of what it sends into channels; and the sleep set of the states that it leads to. Where there are
 * timers or reductions, masks of the bits to keep and to set follow.
 */
export const NEVER: u32 = 1, DECIDES: u32 = 1, SEVERAL: u32 = 2, SENDS: u32 = 4, FLAGS: u32 = 7;

/** For each bit of a state, the pending event that it belongs to: its node's place in `rowOf`, its place in a row, its field. */
export let events: u32 = 0;
/**
 * A sleep set says which pending events need not be tried in a state, as what they lead to has been found: they could happen before the
 * event that led there first, were tried before it, and lead to the same state in either order. It has two masks, each as long as a
 * state: of those events, and of those for which that is not known yet. A state has the place of its set behind this address, where
 * there is one for each bit of a state first: for the loss of the event to which the bit belongs. The others stand in the steps.
 */
export let sleeping: u32 = 0;
export const SETS: u32 = 1 << 19;
/** The pending events that have one bit and, wherever they happened so far, one outcome: a mask as long as a state. */
export let single: u32 = 0;
/** Masks as long as a state: the fields of pending events, of messages, and of nodes. */
export let happening: u32 = 0, messages: u32 = 0, standing: u32 = 0;
/** Moves of a node by itself: its place in `rowOf`, the event's place in a row, a budget, 0; then the bits to keep. */
export let starts: u32 = 0, startsEnd: u32 = 0, crashes: u32 = 0, crashesEnd: u32 = 0;
export const OWN: u32 = 16;
/** Budgets of faults: a fault is allowed where a field (address, mask) is not 0; then what to take off the state. */
export let losses: u32 = 0, doubles: u32 = 0, nothing: u32 = 0;
export const COST: u32 = 8;
/** Messages of Byzantine nodes: address, mask and lowest bit of their fields. */
export let lies: u32 = 0, liesEnd: u32 = 0;
/** FIFO channels: address, shift and mask of the content, the receiver's place in `rowOf`, and four turns (see `turned`). */
export let channels: u32 = 0, channelsEnd: u32 = 0;
export const CHANNEL: u32 = 32;
/** Whether steps have bits to keep and to set; whether rows have masks. */
export let masking: u32 = 0, reducing: u32 = 0;
/** Whether there are questions about new states: none, about those in which a node has decided, or about all. */
export let asking: u32 = 0;
export const ABOUT_DECISIONS: u32 = 1, ABOUT_ALL: u32 = 2;
/** Whether states are to be replaced by representatives, here or outside; whether there are states in other memories. */
export let symmetric: u32 = 0, older: u32 = 0;
export const BY_STRIPS: u32 = 1;
