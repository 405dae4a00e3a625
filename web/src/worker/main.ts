/** The kernel's worker. It answers the page with the same request handler as the Node kernel. */
import { expose } from 'comlink';
import { createPlanner } from '../../../dist/prerequisites/planner.js';
import { hideScopeName, SCOPE_NAME } from '../../../kernel/src/compiler/scope-name.js';
import { log } from '../../../kernel/src/output/capture-streams.js';
import type { Publish } from '../../../kernel/src/output/output-queue.js';
import { Handler } from '../../../kernel/src/protocol/request-handler.js';
import {
  pollInterrupt,
  recordInterrupt,
  setInterruptChannel,
} from '../stand-ins/kernel/interrupt-polling.js';
import * as fs from '../stand-ins/node/fs.js';
import { builtinStandIns } from '../stand-ins/node/globals.js';
import type { KernelWorker, OutgoingMessage, Request } from '../worker-messages.js';
import { captureConsole } from './capture-console.js';
import { cancelTimers, forgetTimers, trackTimers } from './cell-timers.js';
import { answerHelpRequest } from './help-pager.js';
import { load } from './importable-modules.js';
import { page, setPage } from './page-proxy.js';
import { useCompiler } from './type-check-client.js';

builtinStandIns.set('node:fs', fs);

/** Resolves when the page has received all messages so far. */
let delivered = Promise.resolve();
const answer = (answer: OutgoingMessage): void => {
  const json = JSON.stringify(answer.content);
  const content = json.includes(SCOPE_NAME) ? JSON.parse(hideScopeName(json)) : answer.content;
  delivered = page.answer({ ...answer, content });
};

captureConsole();
trackTimers();
Object.assign(globalThis, { __poll: pollInterrupt });
// The explorer allocates shared memory, but with one thread an ordinary buffer works.
globalThis.SharedArrayBuffer ??= ArrayBuffer as never;

const handler = new Handler({
  locateFolder: () => '',
  describeStrayFolder: () => undefined,
  loadPlanner: createPlanner,
  version: '',
  history: undefined,
});
addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  handler.reportUncaught('Unhandled rejection', event.reason);
});
addEventListener('error', (event) => {
  event.preventDefault();
  handler.reportUncaught('Uncaught', event.error);
});

const worker: KernelWorker = {
  begin(channel, page) {
    setInterruptChannel(channel);
    setPage(page);
  },
  useCompiler,
  serve,
  confirmSave: (content) => handler.saveRequests.confirm(content),
  interrupt() {
    recordInterrupt();
    cancelTimers();
    handler.interrupt();
  },
};

async function serve({ header, content, metadata, buffers }: Request): Promise<void> {
  const publish: Publish = (type, content, extra) =>
    answer({ parent: header, channel: 'iopub', type, content, ...extra });
  const reply = (type: string, content: Record<string, unknown>): void =>
    answer({ parent: header, channel: 'shell', type, content });
  try {
    if (header.msg_type === 'execute_request') {
      forgetTimers();
      // A busy worker cannot receive input, so `prompt()` reports that it is unavailable.
      reply(
        'execute_reply',
        (await answerHelpRequest(content.code)) ??
          (await handler.execute(content, { publish, cells: metadata.cells })),
      );
    } else if (header.msg_type === 'comm_info_request') reply('comm_info_reply', handler.comms.info(content));
    else if (header.msg_type === 'history_request') reply('history_reply', handler.history(content));
    else if (header.msg_type === 'outdated_request')
      reply('outdated_reply', await handler.findOutdated(content));
    else await handler.comm({ header, content, metadata, buffers } as never, publish);
  } catch (error) {
    log(`a ${header.msg_type} failed: ${(error as Error)?.stack ?? error}`);
    const failed = {
      status: 'error',
      ename: 'KernelError',
      evalue: String(error),
      traceback: [String(error)],
    };
    if (header.msg_type.endsWith('_request')) reply(header.msg_type.replace('request', 'reply'), failed);
  }
  await delivered;
}

expose(worker);
// Preload what the first cell and its figure need.
void load('quorumlab').then(() => import('../stand-ins/library/save-figure.node.js'));
