import type { TimedCall } from '../../../engines/linearizability/history.js';

/** Operations of one node, one after the other. */
export interface Lane {
  readonly node: number;
  readonly calls: readonly TimedCall[];
}

/** A lane for each node, and more where it had several operations under way. */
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
