import type { Value } from '../../model/value.js';
import type { PaxosMessage } from '../../protocols/paxos/paxos.js';

export interface Sent {
  readonly to: number;
  readonly message: Value;
}

/** Describes an acceptor's replies as the predicate of a sentence. */
export function describeReplies(sent: readonly Sent[], answers = 'answers', silent = 'stays silent'): string {
  if (sent.length === 0) return silent;
  return `${answers} ${sent.map(({ to, message }) => `${formatMessage(message as unknown as PaxosMessage)} to node ${to}`).join(' and ')}`;
}

const FIELDS: { readonly [type: string]: string | undefined } = {
  Collect: 'round',
  Last: 'accepted,round',
  Begin: 'round,value',
  Accept: 'round,value',
};

const fieldsOf = (value: object) => Object.keys(value).sort().join();

/** Formats a Paxos message. A malformed one is shown as JSON. */
export function formatMessage(message: PaxosMessage): string {
  const { type, ...fields } = message;
  const accepted = message.type === 'Last' ? message.accepted : null;
  const isWellFormed =
    accepted === null || (typeof accepted === 'object' && fieldsOf(accepted) === 'round,value');
  if (FIELDS[type] !== fieldsOf(fields) || !isWellFormed) return JSON.stringify(message);
  switch (message.type) {
    case 'Last':
      return `Last(${message.round}, ${accepted === null ? 'nothing accepted' : `${formatField(accepted.value)} accepted in round ${accepted.round}`})`;
    case 'Collect':
      return `Collect(${message.round})`;
    default:
      return `${type}(${message.round}, ${formatField(message.value)})`;
  }
}

const formatField = (value: Value): string => (typeof value === 'string' ? value : JSON.stringify(value));
