import { type AnyRole, type Context, machine } from '../../../dist/index.js';
import { listOtherNodes } from '../../../src/model/actions.js';
import { normalizeStep, type Step } from '../../../src/model/role.js';

type Payload = { type: string };
type Data = { type: 'Data'; number: number; payload: Payload };
type Packet = Data | { type: 'Ack'; number: number };
type Links = { state: unknown; sent: number; open: { to: number; data: Data }[]; seen: string[] };

/** Longer than a round trip, in ms. */
const TIMEOUT = 3;

/** Makes a role without timers resend each message until it is acknowledged, and discard duplicates. */
export function addResending(role: AnyRole): AnyRole {
  function send(me: Links, to: number, payload: Payload, node: Context<Packet>): void {
    const data: Data = { type: 'Data', number: ++me.sent, payload };
    me.open.push({ to, data });
    node.send(to, data);
    node.setTimer('resend', TIMEOUT);
  }
  function applyStep(me: Links, step: Step<unknown, Payload>, node: Context<Packet>): void {
    const [state, ...actions] = normalizeStep<unknown, Payload>(step);
    me.state = state;
    for (const action of actions) {
      if (action.action === 'decide') node.decide(action.value);
      else if (action.action === 'send') send(me, action.to, action.message, node);
      else if (action.action === 'broadcast')
        for (const to of listOtherNodes(node)) send(me, to, action.message, node);
      else throw new Error(`addResending() does not support the action ${action.action}.`);
    }
  }
  const describeSelf = ({ id, nodes, input }: Context<Packet>) => ({ id, nodes, input });
  return machine<Links, Packet>({
    state: () => ({ state: null, sent: 0, open: [], seen: [] }),
    start: (me, node) => applyStep(me, role.start(describeSelf(node)), node),
    on: {
      Data(me, { number, payload }, from, node) {
        node.send(from, { type: 'Ack', number });
        if (me.seen.includes(`${from} ${number}`)) return;
        me.seen.push(`${from} ${number}`);
        applyStep(me, role.on![payload.type]!(me.state, payload, from, describeSelf(node)), node);
      },
      Ack(me, { number }) {
        me.open = me.open.filter(({ data }) => data.number !== number);
      },
    },
    timer: {
      resend(me, node) {
        for (const { to, data } of me.open) node.send(to, data);
        if (me.open.length > 0) node.setTimer('resend', TIMEOUT);
      },
    },
  });
}
