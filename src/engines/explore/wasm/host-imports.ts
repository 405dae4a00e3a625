// Functions provided by JavaScript. `HostCalls` in `../packed-states/wasm-instance.ts` documents them.

@external('js', 'fill') export declare function fill(entry: u32): u32;
@external('js', 'resolveSleep') export declare function resolveSleep(set: u32, bit: u32): bool;
@external('js', 'overflow') export declare function overflow(step: u32, bit: u32): void;
@external('js', 'runChannelOp') export declare function runChannelOp(operation: u32, content: u32): u32;
@external('js', 'canonicalise') export declare function canonicalise(count: u32): void;
@external('js', 'breakTies') export declare function breakTies(state: u32, swaps: u32): void;
@external('js', 'reportState') export declare function reportState(number: u32): void;
@external('js', 'dropOlder') export declare function dropOlder(count: u32): u32;
