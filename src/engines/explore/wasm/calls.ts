// What the loop asks of the JavaScript side, where its tables have no answer: `Calls` in `memory.ts`.

/** Works out the entry at an address; 0 where the search cannot go on like that. */
@external('js', 'fill') export declare function fill(entry: u32): u32;
/** Works out whether the event that a bit belongs to is asleep, for the sleep set at an address; false as 0 from `fill`. */
@external('js', 'sleeps') export declare function sleeps(set: u32, bit: u32): bool;
/** Is told which step, or which message, has no room in its fields. */
@external('js', 'overflow') export declare function overflow(step: u32, bit: u32): void;
/** Works out a turn of a channel; -1 where there is no room. */
@external('js', 'turn') export declare function turn(what: u32, content: u32): u32;
/** Replaces so many noted states by their representatives. */
@external('js', 'represent') export declare function represent(count: u32): void;
/** Replaces a state by the first one that exchanges can turn it into: a bit for each swap. */
@external('js', 'choose') export declare function choose(state: u32, swaps: u32): void;
/** Is told of a new state whose nodes stand as they did not lately: there are questions about it. */
@external('js', 'look') export declare function look(number: u32): void;
/** Leaves out those of so many noted states that other memories have, and says how many are left. */
@external('js', 'leaveOut') export declare function leaveOut(count: u32): u32;
