import { flip } from '../../model/actions.js';
import type { AnyRole, Role, Self, Step } from '../../model/role.js';
import type { MarkerMessage, Snapshotting } from '../../protocols/snapshots/chandy-lamport.js';

/** A node at which a marker is arriving, or is not. */
interface Arriving extends Snapshotting {
  readonly arriving?: { readonly marker: MarkerMessage; readonly from: number };
}

const LOST = 'marker lost';

/**
 * A node at which markers are lost, and nothing else: the network loses messages of all kinds alike. Whether one is lost
 * is decided where it arrives, by a flip of its own, before anything else happens. So each marker that is sent arrives
 * with probability 1 − loss, whatever becomes of the others, and each counts as sent.
 *
 * @param role made by `snapshotting`
 * @param loss from 0 to 1
 */
export function withMarkerLoss<State, Message extends { readonly type: string }>(
  role: Role<Snapshotting<State>, Message, unknown>,
  loss: number,
): AnyRole {
  if (loss === 0) return role;
  const { on, toss } = role as AnyRole;
  type OnMarker = (me: Arriving, marker: MarkerMessage, from: number, self: Self) => Step<Arriving, unknown>;
  const onMarker = on?.Marker as unknown as OnMarker;
  return {
    ...(role as AnyRole),
    on: {
      ...on,
      Marker: (me: Arriving, marker: MarkerMessage, from: number) => [
        { ...me, arriving: { marker, from } },
        flip(LOST, loss),
      ],
    },
    toss: {
      ...toss,
      [LOST]: ({ arriving, ...me }: Arriving, face: number, self: Self) =>
        face === 1 || arriving === undefined ? me : onMarker(me, arriving.marker, arriving.from, self),
    },
  };
}
