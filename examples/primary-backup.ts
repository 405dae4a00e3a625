/*
 * A register on a primary (node 0) and a backup (node 1). Clients that time out switch to the backup. Is the register
 * linearizable?
 *
 * Not always if the primary crashes, and even less often if a slow answer is mistaken for a crash:
 *
 * npx --no-install quorumlab sample primary-backup.ts --trials 300 --crash
 *   linearizable    294  0.9800
 * npx --no-install quorumlab sample primary-backup.ts --trials 300 --timeout 4
 *   linearizable    235  0.7833
 * npx --no-install quorumlab explore primary-backup.ts --clients 2 --operations 2
 *   linearizable is violated; a shortest path has 10 moves:
 */

import type { Call, SequentialObject } from 'quorumlab';
import { exponential, linearizable, observed, role, send, setTimer, system } from 'quorumlab';

type Use = 'read' | { write: number };
type Message =
  | { type: 'Ask'; call: number; use: Use }
  | { type: 'Answer'; call: number; answer: number | 'ok' }
  | { type: 'Copy' | 'Copied'; value: number; client: number; call: number };
type Client = { calls: readonly Call<Use>[]; server: number };

const tell = (client: number, call: number, answer: number | 'ok') =>
  send<Message>(client, { type: 'Answer', call, answer });
const server = role<{ value: number }, Message>({
  start: () => ({ value: 0 }),
  on: {
    Ask: (me, { call, use }, client, { id }) => {
      if (use === 'read') return [me, tell(client, call, me.value)];
      const value = use.write;
      return [
        { value },
        id === 0 ? send(1, { type: 'Copy', value, client, call }) : tell(client, call, 'ok'),
      ];
    },
    Copy: (_, { value, client, call }) => [{ value }, send(0, { type: 'Copied', value, client, call })],
    Copied: (me, { client, call }) => [me, tell(client, call, 'ok')],
  },
});

const clientWith = (timeout: number, operations: number) => {
  const ask = (me: Client) => {
    const call = me.calls.length - 1;
    const use = (me.calls[call] as Call<Use>).operation;
    return [me, send(me.server, { type: 'Ask' as const, call, use }), setTimer('give up', timeout)] as const;
  };
  return role<Client, Message>({
    start: () => [{ calls: [], server: 0 }, setTimer('next', 1)],
    timer: {
      next: (me, { id }) => {
        const n = me.calls.length;
        const operation = (n + id) % 2 === 0 ? { write: 10 * id + n } : 'read';
        return n < operations ? ask({ ...me, calls: [...me.calls, { operation, answer: null }] }) : me;
      },
      'give up': (me) => (me.calls.at(-1)?.answer === null ? ask({ ...me, server: 1 }) : me),
    },
    on: {
      Answer: (me, { call, answer }) =>
        me.calls[call]?.answer === null
          ? [
              { ...me, calls: me.calls.map((one, i) => (i === call ? { ...one, answer } : one)) },
              setTimer('next', 1),
            ]
          : me,
    },
  });
};

const register: SequentialObject<number, Use> = {
  name: 'register',
  first: 0,
  apply: (value, use) => (use === 'read' ? [value, value] : [use.write, 'ok']),
};

export default ({ clients = 3, operations = 4, timeout = 1000, crash = false } = {}) => {
  const client = clientWith(timeout, operations);
  const servers = system({
    nodes: 2 + clients,
    role: (node) => (node < 2 ? server : client),
    network: { delay: exponential(2) },
    faults: crash ? { crash: [{ node: 0, at: 8 }] } : {},
  });
  const users = Array.from({ length: clients }, (_, i) => i + 2);
  return observed(servers, { clients: users, calls: ({ calls }: Client) => calls, object: register });
};

export const properties = [linearizable];
