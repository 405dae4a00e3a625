import type { GlobalState } from '../../state-space/successors.js';
import { createCanonicaliser, type UnpackedState } from './canonical-form.js';
import type { SymmetricBehaviour } from './symmetric-behaviour.js';

/** Replaces states as plain objects by the representatives of all their renamings. */
export function createStateCanonicaliser(behaviour: SymmetricBehaviour): (state: GlobalState) => GlobalState {
  const { canonicalise } = createCanonicaliser(behaviour);
  return (state) => {
    const [pendingEvents, times] = [[...state.pendingEvents.keys()], [...state.pendingEvents.values()]];
    const unpacked: UnpackedState = {
      locals: Int32Array.from(state.locals),
      pendingEvents: Int32Array.from(pendingEvents),
      times: Int32Array.from(times),
      count: pendingEvents.length,
    };
    canonicalise(unpacked);
    const counts = Array.from(
      unpacked.pendingEvents,
      (pending, i) => [pending, unpacked.times[i] as number] as const,
    );
    return { ...state, locals: [...unpacked.locals], pendingEvents: new Map(counts) };
  };
}
