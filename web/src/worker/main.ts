/** The kernel in its worker: the Node kernel's own handler, which answers the page. */
import { expose } from 'comlink';
import { log } from '../../../kernel/src/output/capture-streams.js';
import type { Publish } from '../../../kernel/src/output/output-queue.js';
import { Handler } from '../../../kernel/src/protocol/request-handler.js';
import { ask, listenThrough, look } from '../stand-ins/kernel/interrupt-polling.js';
import type { KernelWorker, OutgoingMessage, Request } from '../worker-messages.js';
import { captureConsole } from './capture-console.js';
import { cancelTimers, forgetTimers, trackTimers } from './cell-timers.js';
import { answerHelpRequest } from './help-pager.js';
import { load } from './importable-modules.js';
import { page, setPage } from './page-proxy.js';
import { useCompiler } from './type-check-client.js';

/** Settled when the page has all answers so far. */
let told = Promise.resolve();
const answer = (answer: OutgoingMessage): void => {
  told = page.answer(answer);
};

captureConsole();
trackTimers();
Object.assign(globalThis, { __look: look });
// A search keeps its states in memory that threads could share; here there is one thread, and any memory does.
globalThis.SharedArrayBuffer ??= ArrayBuffer as never;

const handler = new Handler({ cwd: '', version: '', history: undefined });
addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  handler.stray('Unhandled rejection', event.reason);
});
addEventListener('error', (event) => {
  event.preventDefault();
  handler.stray('Uncaught', event.error);
});

const worker: KernelWorker = {
  begin(line, page) {
    listenThrough(line);
    setPage(page);
  },
  useCompiler,
  serve,
  interrupt() {
    ask();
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
      // A busy worker hears no answer: `prompt()` says that it cannot ask.
      const given = { ...content, allow_stdin: false };
      const client = { publish, input: () => null };
      reply(
        'execute_reply',
        (await answerHelpRequest(content.code)) ?? (await handler.execute(given, client)),
      );
    } else if (header.msg_type === 'comm_info_request') reply('comm_info_reply', handler.comms.info(content));
    else if (header.msg_type === 'history_request') reply('history_reply', handler.history(content));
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
  await told;
}

expose(worker);
// The first cell needs the one, and its figure the other; then no cell waits for the network.
void load('quorumlab').then(() => import('../stand-ins/library/save-figure.node.js'));
