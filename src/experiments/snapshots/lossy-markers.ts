import { flip } from '../../model/actions.js';
import type { AnyRole, Role, Self, Step } from '../../model/role.js';
import type { MarkerMessage, Snapshotting } from '../../protocols/snapshots/chandy-lamport.js';

/** A node's state, with the marker whose loss is being decided. */
interface Arriving extends Snapshotting {
  readonly arriving?: { readonly marker: MarkerMessage; readonly from: number };
}

const LOST = 'marker lost';

/**
 * Wraps a role so that it loses markers only, which the network cannot do because it treats all messages alike. The
 * receiver flips a coin as each marker arrives, so markers are lost independently and all count as sent.
 *
 * @param role a role created by `snapshotting`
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
