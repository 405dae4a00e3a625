/** Widgets share state between a cell and the front end, which is mocked here. test/browser uses a real one. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Figure } from '../../src/figures/figure/figure.js';
import { displaySymbol, show } from '../../src/jupyter/display.js';
import type {
  Comm,
  CommBridge,
  CommMessage,
  KernelBridge,
  MimeBundle,
} from '../../src/jupyter/kernel-contract.js';
import { type Widget, widget } from '../../src/widgets/widget.js';
import { snapshotWidget } from '../../src/widgets/widget-state-snapshot.js';

const place = Symbol.for('quorumlab.kernel');
const host = globalThis as Record<symbol, unknown>;
const esm = 'export default { render({ model, el }) {} }';
const VIEW = 'application/vnd.jupyter.widget-view+json';

type Sent = { data: Record<string, unknown>; buffers: readonly Uint8Array[] };

/** The front end's side of the comms that widgets open. */
let opened: (CommMessage & { target: string })[];
let sent: Sent[];
let shown: MimeBundle[];
let sendFromPage: (message: CommMessage) => void;
let closeFromPage: () => void;
let control: (comm: Comm, message: CommMessage) => void;

function channel(target: string): Comm {
  let isOpen = true;
  const received: ((message: CommMessage) => void)[] = [];
  sendFromPage = (message) => {
    for (const handler of received) handler(message);
  };
  return {
    id: `model-${opened.length}`,
    target,
    get isOpen() {
      return isOpen;
    },
    send: (data, more) => sent.push({ data: data as Sent['data'], buffers: more?.buffers ?? [] }),
    onMessage: (handler) => received.push(handler),
    onClose: (handler) => {
      closeFromPage = () => {
        isOpen = false;
        handler({ data: {} });
      };
    },
    close: () => {
      isOpen = false;
    },
  };
}

beforeEach(() => {
  [opened, sent, shown] = [[], [], []];
  vi.useFakeTimers();
  const comms: CommBridge = {
    open(target, message) {
      opened.push({ ...message, target });
      return channel(target);
    },
    register: (_, handler) => {
      control = handler;
    },
    guarded: (handler) => handler,
  };
  const bridge: KernelBridge = {
    display: (bundle) => shown.push(bundle as MimeBundle),
    clearOutput: () => {},
    comms,
  };
  host[place] = bridge;
});

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
  delete host[place];
});

const setFromPage = (state: object, more: object = {}, buffers: Uint8Array[] = []) =>
  sendFromPage({ data: { method: 'update', state, ...more }, buffers });

describe('showing a widget', () => {
  test('opens an anywidget model with its state and displays a view of it', () => {
    show(widget({ esm, css: 'p {}', state: { loss: 0.2, nodes: [1, 2] } }));
    expect(opened[0]).toMatchObject({ target: 'jupyter.widget', metadata: { version: '2.1.0' } });
    expect(opened[0]?.data).toMatchObject({
      state: {
        _model_module: 'anywidget',
        _model_name: 'AnyModel',
        _view_module: 'anywidget',
        _view_name: 'AnyView',
        _view_count: null,
        _esm: expect.stringContaining(esm),
        _css: 'p {}',
        loss: 0.2,
        nodes: [1, 2],
      },
      buffer_paths: [],
    });
    expect(shown[0]?.[VIEW]).toEqual({ version_major: 2, version_minor: 0, model_id: 'model-1' });
  });

  test('reuses its model, or opens a new one with the current state after it was closed', () => {
    const w = widget({ esm, state: { loss: 0.2 } });
    show(w);
    show(w);
    expect(opened).toHaveLength(1);
    closeFromPage();
    w.set({ loss: 0.3 });
    expect(sent).toEqual([]);
    show(w);
    expect(opened[1]?.data).toMatchObject({ state: { loss: 0.3 } });
    w.close();
    show(w);
    expect(opened).toHaveLength(3);
  });

  test('sends values that were set before it was shown as part of the initial state', () => {
    const w = widget({ esm, state: { loss: 0.2 } });
    w.set({ loss: 0.9 });
    w.send({ no: 'one' });
    show(w);
    expect(opened[0]?.data).toMatchObject({ state: { loss: 0.9 } });
    expect(sent).toEqual([]);
  });

  test('uses its state or its `about` text as the plain-text fallback', () => {
    show(widget({ esm, state: { loss: 0.2, svg: '' } }));
    show(widget({ esm, state: {} }));
    show(widget({ esm, state: { loss: 0.2 }, about: 'Success against loss' }));
    expect(shown.map((bundle) => bundle['text/plain'])).toEqual([
      "A widget with loss: 0.2, svg: ''",
      'A widget with no state',
      'Success against loss',
    ]);
  });

  test('outside a notebook prints its plain text, and its listeners still work', () => {
    delete host[place];
    const printed = vi.spyOn(console, 'log').mockImplementation(() => {});
    const w = widget({ esm, state: { loss: 0.2, twice: 0.4 } });
    w.on('loss', (loss) => w.set({ twice: 2 * loss }));
    w.set({ loss: 0.3 });
    show(w);
    w.send({ no: 'one' });
    w.close();
    expect(printed.mock.calls).toEqual([['A widget with loss: 0.3, twice: 0.6']]);
  });
});

describe('an update from the front end', () => {
  let w: Widget<{ loss: number; svg: string }>;
  beforeEach(() => {
    w = widget({ esm, state: { loss: 0.2, svg: '' } });
    show(w);
  });

  test('changes the state, is echoed, and notifies the listeners', () => {
    const received: unknown[] = [];
    w.on('loss', (loss) => received.push(loss));
    w.on('svg', (svg) => received.push(svg));
    w.on((changes) => received.push(changes));
    setFromPage({ loss: 0.5 });
    expect(w.get('loss')).toBe(0.5);
    expect(received).toEqual([0.5, { loss: 0.5 }]);
    expect(sent).toEqual([
      { data: { method: 'echo_update', state: { loss: 0.5 }, buffer_paths: [] }, buffers: [] },
    ]);
  });

  test('is applied completely before any listener runs', () => {
    const received: unknown[] = [];
    w.on('loss', () => received.push(w.get('svg')));
    setFromPage({ loss: 0.5, svg: 'new' });
    expect(received).toEqual(['new']);
  });

  test('is echoed before the update that a listener makes in response', () => {
    w.on('loss', (loss) => w.set({ svg: `<svg id="${loss}"/>` }));
    setFromPage({ loss: 0.5 });
    vi.runAllTimers();
    expect(sent.map(({ data }) => [data.method, data.state])).toEqual([
      ['echo_update', { loss: 0.5 }],
      ['update', { svg: '<svg id="0.5"/>' }],
    ]);
  });

  test('can be corrected by a listener', () => {
    w.on('loss', (loss) => w.set({ loss: Math.min(loss, 0.9) }));
    setFromPage({ loss: 1 });
    vi.runAllTimers();
    expect(w.get('loss')).toBe(0.9);
    expect(sent.at(-1)?.data).toMatchObject({ method: 'update', state: { loss: 0.9 } });
  });

  test('is ignored with a warning if its key is unknown', () => {
    const warned = vi.spyOn(console, 'warn').mockImplementation(() => {});
    setFromPage({ los: 0.5, _view_count: 1 });
    expect(sent).toEqual([]);
    expect(warned.mock.calls).toEqual([
      [
        "The state of this widget has no key 'los'. Its keys are loss, svg. The page tried to set it, and the update was ignored.",
      ],
    ]);
  });

  test('is ignored if it is malformed', () => {
    for (const data of [
      null,
      3,
      'x',
      {},
      { method: 'update' },
      { method: 'update', state: null },
      { method: 'x' },
    ]) {
      sendFromPage({ data });
    }
    expect(sent).toEqual([]);
    expect(w.get('loss')).toBe(0.2);
  });
});

test("a game's moves can be saved while its picture is still being drawn", async () => {
  const opening = { svg: async () => '<svg/>', alt: 'The opening' } as unknown as Figure;
  const unfinished = { svg: () => new Promise(() => {}) } as unknown as Figure;
  const game = snapshotWidget(
    { esm, state: { moves: 0 } },
    {
      input: 'moves',
      describe: () => 'A game',
      draw: ({ moves }) => (moves === 0 ? opening : unfinished),
      html: ({ moves }) => `${moves} moves`,
    },
  );
  await game[displaySymbol]();
  setFromPage({ moves: 5 });
  await vi.runAllTimersAsync();
  expect(sent.at(-1)?.data).toMatchObject({ state: { snapshot: { 'text/html': '5 moves' } } });
});

describe('state set from a cell', () => {
  test('is sent to the front end only if the value changed', () => {
    const w = widget({ esm, state: { loss: 0.2, votes: { yes: [1], no: [2] } } });
    const received = vi.fn();
    w.on(received);
    show(w);
    w.set({ loss: 0.2, votes: { no: [2], yes: [1] } });
    vi.runAllTimers();
    expect(sent).toEqual([]);
    expect(received).not.toHaveBeenCalled();
    w.set({ votes: { yes: [1, 3], no: [] } });
    expect(sent).toEqual([
      {
        data: { method: 'update', state: { votes: { yes: [1, 3], no: [] } }, buffer_paths: [] },
        buffers: [],
      },
    ]);
  });

  test('is throttled in a fast loop, and the final value is always sent', () => {
    const w = widget({ esm, state: { step: 0, other: 'a' } });
    show(w);
    for (let step = 1; step <= 10_000; step++) w.set({ step });
    w.set({ other: 'b' });
    vi.runAllTimers();
    expect(sent.map(({ data }) => data.state)).toEqual([{ step: 1 }, { step: 10_000, other: 'b' }]);
  });

  test('does not overwrite a newer front-end update while it is waiting to be sent', () => {
    const w = widget({ esm, state: { loss: 0 } });
    show(w);
    w.set({ loss: 0.1 });
    w.set({ loss: 0.2 });
    setFromPage({ loss: 0.7 });
    vi.runAllTimers();
    expect(w.get('loss')).toBe(0.7);
    expect(sent.map(({ data }) => data.state)).toEqual([{ loss: 0.1 }, { loss: 0.7 }]);
  });

  test('is copied, and get() returns a frozen value', () => {
    const votes = [1];
    const w = widget({ esm, state: { votes } });
    votes.push(2);
    expect(w.get('votes')).toEqual([1]);
    expect(() => w.get('votes').push(3)).toThrow(TypeError);
  });

  test('notifies a listener until it unsubscribes', () => {
    const w = widget({ esm, state: { loss: 0 } });
    const received: number[] = [];
    const stop = w.on('loss', (loss) => received.push(loss));
    w.set({ loss: 1 });
    stop();
    w.set({ loss: 2 });
    expect(received).toEqual([1]);
  });
});

describe('binary buffers', () => {
  const state = { frame: new Uint8Array([1, 2]), rows: [{ id: 7, data: new Uint8Array([3]) }] };

  test('are sent separately from the JSON, each with its path', () => {
    const w = widget({ esm, state });
    show(w);
    expect(opened[0]?.data).toMatchObject({
      buffer_paths: [['frame'], ['rows', 0, 'data']],
      state: { rows: [{ id: 7 }] },
    });
    expect(opened[0]?.buffers?.map((bytes) => [...bytes])).toEqual([[1, 2], [3]]);
    w.set({ frame: new Uint8Array([1, 2]) });
    expect(sent).toEqual([]);
    w.set({ frame: new Uint8Array([1, 9]) });
    expect(sent[0]).toMatchObject({ data: { buffer_paths: [['frame']] }, buffers: [new Uint8Array([1, 9])] });
  });

  test('from the front end are inserted at their path and echoed', () => {
    const w = widget({ esm, state });
    show(w);
    setFromPage({ rows: [{ id: 8 }] }, { buffer_paths: [['rows', 0, 'data']] }, [new Uint8Array([5])]);
    expect(w.get('rows')).toEqual([{ id: 8, data: new Uint8Array([5]) }]);
    expect(w.get('frame')).toEqual(new Uint8Array([1, 2]));
    expect(sent[0]).toMatchObject({
      data: { method: 'echo_update', buffer_paths: [['rows', 0, 'data']] },
      buffers: [new Uint8Array([5])],
    });
  });

  test('with an invalid path are ignored', () => {
    const w = widget({ esm, state });
    show(w);
    const paths = [['rows', 4, 'data'], ['constructor', 'prototype', 'x'], ['__proto__', 'x'], 3, []];
    setFromPage(
      { rows: [] },
      { buffer_paths: paths },
      paths.map(() => new Uint8Array([5])),
    );
    expect(w.get('rows')).toEqual([]);
    expect(({} as { x?: unknown }).x).toBeUndefined();
  });
});

describe('a reloaded front end', () => {
  test('can request the state of one model', () => {
    const w = widget({ esm, state: { loss: 0.2 } });
    show(w);
    w.set({ loss: 0.4 });
    sendFromPage({ data: { method: 'request_state' } });
    expect(sent.at(-1)?.data).toMatchObject({
      method: 'update',
      state: { _esm: expect.stringContaining(esm), loss: 0.4 },
    });
  });

  test('can request the states of all open models', () => {
    const w = widget({ esm, state: { frame: new Uint8Array([6]) } });
    const gone = widget({ esm, state: {} });
    show(w);
    show(gone);
    gone.close();
    control(channel('jupyter.widget.control'), { data: {} });
    sendFromPage({ data: { method: 'request_states' } });
    const { data, buffers } = sent.at(-1) as Sent;
    expect(data).toMatchObject({
      method: 'update_states',
      states: {
        'model-1': {
          model_name: 'AnyModel',
          model_module: 'anywidget',
          state: { _esm: expect.stringContaining(esm) },
        },
      },
    });
    expect(Object.keys(data.states as object)).not.toContain('model-2');
    const at = (data.buffer_paths as unknown[][]).findIndex(([id]) => id === 'model-1');
    expect((data.buffer_paths as unknown[][])[at]).toEqual(['model-1', 'state', 'frame']);
    expect([...(buffers[at] ?? [])]).toEqual([6]);
  });
});

test('custom messages work in both directions and keep their order relative to state updates', () => {
  const w = widget({ esm, state: { step: 0 } });
  const received: unknown[] = [];
  const stop = w.onMessage((content, buffers) => received.push([content, buffers]));
  show(w);
  w.set({ step: 1 });
  w.set({ step: 2 });
  w.send({ draw: true }, [new Uint8Array([1])]);
  expect(sent.map(({ data }) => data.state ?? data.content)).toEqual([
    { step: 1 },
    { step: 2 },
    { draw: true },
  ]);
  expect(sent[2]?.buffers).toEqual([new Uint8Array([1])]);
  sendFromPage({ data: { method: 'custom', content: 'clicked' }, buffers: [new Uint8Array([2])] });
  stop();
  sendFromPage({ data: { method: 'custom', content: 'again' } });
  expect(received).toEqual([['clicked', [new Uint8Array([2])]]]);
});

describe('a widget rejects', () => {
  const w = widget({ esm, state: { loss: 0.2, svg: '' } });
  // biome-ignore lint/suspicious/noExplicitAny: what the types forbid, as a cell can
  const createWith = (options: any) => () => widget(options);
  const loop: unknown[] = [];
  loop.push(loop);

  test.each<[string, () => unknown, string]>([
    [
      'an esm option that is not a string',
      createWith({ esm: 3, state: {} }),
      '`esm` of widget() must be a non-empty string, but is 3.',
    ],
    [
      'an esm string that is not a module',
      createWith({ esm: 'hello', state: {} }),
      'export default { render({ model, el })',
    ],
    [
      'a missing state',
      createWith({ esm }),
      '`state` of widget() must be an object such as { loss: 0.2 }, but is undefined.',
    ],
    [
      'a function in the state',
      createWith({ esm, state: { f: () => 3 } }),
      'f of widget is a function. A widget can only hold null',
    ],
    [
      'a nested Date in the state',
      createWith({ esm, state: { a: [{ b: new Date(0) }] } }),
      'a[0].b of widget is a Date',
    ],
    ['NaN in the state', createWith({ esm, state: { loss: Number.NaN } }), 'loss of widget is NaN'],
    [
      'a Float64Array in the state',
      createWith({ esm, state: { xs: new Float64Array(2) } }),
      'xs of widget is a Float64Array',
    ],
    ['a circular state', createWith({ esm, state: { loop } }), 'nested more than 200 levels deep'],
    ['the reserved key _esm', createWith({ esm, state: { _esm: '' } }), "cannot have the key '_esm'"],
    ['the reserved key layout', createWith({ esm, state: { layout: 1 } }), "cannot have the key 'layout'"],
    ['an unknown option', createWith({ esm, state: {}, html: '' }), "widget() has no option 'html'"],
    [
      'a css option that is not a string',
      createWith({ esm, state: {}, css: 3 }),
      '`css` of widget() must be a non-empty string, but is 3.',
    ],
    [
      'an unknown key in set()',
      () => w.set({ los: 1 } as object),
      "has no key 'los'. Its keys are loss, svg.",
    ],
    ['an unknown key in get()', () => w.get('los' as 'loss'), "has no key 'los'"],
    ['an unknown key in on()', () => w.on('los' as 'loss', () => {}), "has no key 'los'"],
    [
      'an undefined value in set()',
      () => w.set({ svg: undefined } as never),
      'svg of widget is undefined (use null for "nothing")',
    ],
    [
      'a non-object argument to set()',
      () => w.set(3 as never),
      'The argument of widget.set must be an object such as { loss: 0.2 }, but is 3.',
    ],
    [
      'a listener that is not a function',
      () => w.on('loss', 3 as never),
      'The listener of widget.on must be a function',
    ],
    [
      'a message listener that is not a function',
      () => w.onMessage(3 as never),
      'The listener of widget.onMessage must be a function',
    ],
    ['a message that is not JSON', () => w.send(() => 3), 'content of widget.send is a function'],
  ])('%s', (_, mistake, message) => {
    expect(mistake).toThrow(expect.objectContaining({ name: 'ArgumentError' }));
    expect(mistake).toThrow(message);
  });

  test('an entire set() call if one of its values is invalid', () => {
    expect(() => w.set({ loss: 0.9, svg: (() => 3) as never })).toThrow('svg');
    expect(w.get('loss')).toBe(0.2);
  });
});

test("TypeScript infers the types of get(), set() and on() from a widget's initial state", () => {
  const w = widget({ esm, state: { loss: 0.2, svg: '' } });
  const loss: number = w.get('loss');
  w.on('svg', (svg: string) => svg);
  w.on(({ svg }) => svg?.length);
  // @ts-expect-error: a number
  expect(() => w.set({ loss: '0.3' })).not.toThrow();
  expect(loss).toBe(0.2);
});
