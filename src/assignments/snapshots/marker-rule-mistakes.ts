import { send } from '../../model/actions.js';
import type { Mistake } from '../shared/feedback.js';
import { handleFirstMarker, type MarkerRule, recordState, stopRecording } from './bank-account-role.js';

/** Common wrong marker rules. */
export const MARKER_MUTANTS: readonly Mistake<MarkerRule>[] = [
  {
    message:
      'This is exactly what the slide says: after the first marker the node records all channels. But no second marker comes through the channel of the first one, so the snapshot never ends.',
    rule: (me, _, from, self) => (me.recorded === null ? recordState(me, self) : stopRecording(me, from)),
  },
  {
    message:
      'The node records its state, but it sends no markers. So it does not notify the other nodes of the snapshot.',
    rule: (me, _, from, self) => stopRecording(me.recorded === null ? recordState(me, self)[0] : me, from),
  },
  {
    message:
      'The node sends a marker only to the node that its marker came from. It must send one into every channel.',
    rule: (me, _, from, self) =>
      me.recorded === null
        ? [stopRecording(recordState(me, self)[0], from), send(from, { type: 'Marker' })]
        : stopRecording(me, from),
  },
  {
    message:
      'The node records its state again at every marker. It must record it only once, at the first marker. A later marker only stops the recording of its channel.',
    rule: (me, _, from, self) => handleFirstMarker(me, from, self),
  },
  {
    message:
      'The node sends markers again at a later marker. It must send one into each channel, and only at the first marker. Otherwise the markers multiply forever.',
    rule: (me, _, from, self) => {
      const [after, markers] = recordState(me, self);
      return [stopRecording(me.recorded === null ? after : me, from), markers];
    },
  },
  {
    message: 'The node ignores a later marker. It must stop recording the channel of this marker.',
    rule: (me, _, from, self) => (me.recorded !== null ? me : handleFirstMarker(me, from, self)),
  },
  {
    message:
      'At a later marker, the node stops recording all channels. It must stop only the channel of this marker. In the other channels there may still be messages.',
    rule: (me, _, from, self) =>
      me.recorded !== null ? { ...me, recording: [] } : handleFirstMarker(me, from, self),
  },
  {
    message:
      'At the first marker, the node stops recording all channels, so it records no messages. It must stop only the channel of this marker.',
    rule: (me, _, from, self) => {
      if (me.recorded !== null) return stopRecording(me, from);
      const [after, markers] = recordState(me, self);
      return [{ ...after, recording: [] }, markers];
    },
  },
  {
    message:
      'You have swapped the two cases. A node that has not recorded its state must do it now. A node that has recorded it must stop recording the channel.',
    rule: (me, _, from, self) =>
      me.recorded === null ? stopRecording(me, from) : handleFirstMarker(me, from, self),
  },
  { message: 'Your rule does nothing: the state stays as it is.', rule: (me) => me },
];
