/** Two-way comms between the front end and the kernel. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { Client } from '../support/kernel-client.js';

let kernel: Client;
beforeAll(async () => {
  kernel = await Client.start();
  await kernel.run("import { openComm, registerComm } from 'quorumlab';");
});
afterAll(() => kernel.close());

test('openComm sends the target, data, metadata and buffers to the front end', async () => {
  const { outputs } = await kernel.run(`
    const out = openComm('jupyter.widget', {
      data: { state: { loss: 0.2 } },
      metadata: { version: '2.1.0' },
      buffers: [new Uint8Array([0, 255])],
    });
    console.log('after');
  `);
  expect(outputs[0]).toMatchObject({
    type: 'comm_open',
    content: { target_name: 'jupyter.widget', data: { state: { loss: 0.2 } } },
    metadata: { version: '2.1.0' },
  });
  expect(outputs[0]?.buffers.map((buffer) => [...buffer])).toEqual([[0, 255]]);
  // It keeps its place among the cell's outputs.
  expect(outputs[1]?.content.text).toBe('after\n');
});

test('lists open comms, optionally filtered by target', async () => {
  await kernel.run("const listed = openComm('listed', { data: {} }); listed.id");
  const all = (await kernel.ask('comm_info_request', {})).reply;
  expect(all.status).toBe('ok');
  expect(Object.values(all.comms)).toContainEqual({ target_name: 'jupyter.widget' });
  const some = (await kernel.ask('comm_info_request', { target_name: 'listed' })).reply;
  expect(Object.values(some.comms)).toEqual([{ target_name: 'listed' }]);
  await kernel.run('listed.close()');
  expect((await kernel.ask('comm_info_request', { target_name: 'listed' })).reply.comms).toEqual({});
});

test('the front end can open a comm to a registered target and receive replies', async () => {
  const cell = await kernel.begin(`
    registerComm('echo', (comm, { data }) => {
      console.log('opened with', data);
      comm.onMessage(({ data, buffers }) => {
        console.log('heard', data);
        comm.send({ echo: data }, { buffers: buffers ?? [] });
      });
      comm.onClose(() => console.log('closed'));
    });
  `);
  await kernel.answer(cell);
  const open = await kernel.send('comm_open', { comm_id: 'e1', target_name: 'echo', data: { a: 1 } });
  const message = await kernel.send('comm_msg', { comm_id: 'e1', data: 'hi' }, 'shell', [
    Buffer.from('bytes'),
  ]);
  await kernel.until(() => kernel.under(message).length === 1);
  // The response has the incoming message as its parent, as widgets expect.
  expect(kernel.under(message)[0]).toMatchObject({
    type: 'comm_msg',
    content: { comm_id: 'e1', data: { echo: 'hi' } },
  });
  expect(String(kernel.under(message)[0]?.buffers[0])).toBe('bytes');
  await kernel.send('comm_close', { comm_id: 'e1', data: {} });
  await kernel.until(() => kernel.printed(cell).includes('closed'));
  // A handler's output appears under the cell that registered it.
  expect(kernel.printed(cell)).toBe('opened with { a: 1 }\nheard hi\nclosed\n');
  expect(kernel.under(open)).toEqual([]);
});

test('closes a comm with an unknown target or a duplicate ID', async () => {
  const nobody = await kernel.send('comm_open', { comm_id: 'c1', target_name: 'nobody', data: {} });
  await kernel.until(() => kernel.under(nobody).length === 1);
  expect(kernel.under(nobody)[0]).toMatchObject({ type: 'comm_close', content: { comm_id: 'c1' } });
  await kernel.run("registerComm('taken', () => {})");
  await kernel.send('comm_open', { comm_id: 't1', target_name: 'taken', data: {} });
  const again = await kernel.send('comm_open', { comm_id: 't1', target_name: 'taken', data: {} });
  await kernel.until(() => kernel.under(again).length === 1);
  expect(kernel.under(again)[0]?.type).toBe('comm_close');
});

test('an exception in a comm handler appears in the cell that registered it, and the comm stays open', async () => {
  const cell = await kernel.begin(`
    registerComm('thrower', (comm) => {
      comm.onMessage(({ data }) => {
        if (data === 'bad') throw new RangeError('no such loss');
        comm.send({ fine: true });
      });
    });
  `);
  await kernel.answer(cell);
  await kernel.send('comm_open', { comm_id: 'x1', target_name: 'thrower', data: {} });
  await kernel.send('comm_msg', { comm_id: 'x1', data: 'bad' });
  const good = await kernel.send('comm_msg', { comm_id: 'x1', data: 'good' });
  await kernel.until(() => kernel.under(good).length === 1 && kernel.printed(cell).includes('RangeError'));
  expect(kernel.printed(cell)).toContain('no such loss');
  expect(kernel.printed(cell)).toMatch(/Cell \[\d+\], line 4/);
});

test('an interrupt stops a comm handler that loops forever', async () => {
  const cell = await kernel.begin(
    "registerComm('endless', (comm) => { console.log('spinning'); while (true) {} });",
  );
  await kernel.answer(cell);
  await kernel.send('comm_open', { comm_id: 'n1', target_name: 'endless', data: {} });
  await kernel.until(() => kernel.printed(cell).includes('spinning'));
  await kernel.ask('interrupt_request', {}, 'control');
  expect((await kernel.run('6 * 7')).outputs[0]?.content.data['text/plain']).toBe('42');
});

test('sending on a closed comm throws a clear error', async () => {
  const { reply } = await kernel.run(
    "const gone = openComm('gone', { data: {} }); gone.close(); gone.close(); gone.send(1)",
  );
  expect(reply.evalue).toBe("Cannot send on the comm 'gone', because it is closed. Open a new one.");
});

test('openComm rejects data that cannot be serialized as JSON', async () => {
  const { reply } = await kernel.run("openComm('x', { data: { big: 1n } })");
  expect(reply).toMatchObject({ status: 'error', ename: 'TypeError' });
  expect(reply.evalue).toContain('cannot be serialized as JSON');
});

test('openComm rejects data that is not an object', async () => {
  for (const data of ['5', "'state'", '[1]']) {
    const { reply, outputs } = await kernel.run(`openComm('x', { data: ${data} })`);
    expect(reply).toMatchObject({ status: 'error', ename: 'TypeError' });
    expect(reply.evalue).toMatch(/^The data of a comm must be an object like \{ loss: 0\.2 \}, not /);
    expect(outputs.map(({ type }) => type)).toEqual(['error']);
  }
});

test('openComm throws outside a notebook', async () => {
  const { openComm } = await import('../../../src/widgets/comm.js');
  expect(() => openComm('x')).toThrow('openComm works in a notebook only');
});
