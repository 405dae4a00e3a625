import type { TimedCall } from '../../../engines/linearizability/history.js';

/** Non-overlapping operations of one node. */
export interface Lane {
  readonly node: number;
  readonly calls: readonly TimedCall[];
}

/** Gives each node one lane, and more if it has concurrent operations. */
export function assignLanes(history: readonly TimedCall[]): readonly Lane[] {
  const lanes: { node: number; calls: TimedCall[] }[] = [];
  for (const call of [...history].sort((a, b) => a.node - b.node || a.called - b.called)) {
    const free = lanes.find(
      ({ node, calls }) => node === call.node && (calls.at(-1)?.answered ?? Infinity) <= call.called,
    );
    if (free === undefined) lanes.push({ node: call.node, calls: [call] });
    else free.calls.push(call);
  }
  return lanes;
}
