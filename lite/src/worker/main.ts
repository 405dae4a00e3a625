/** The kernel in its worker: the Node kernel's own handler, which answers the page. */
import { expose } from 'comlink';
import { Handler } from '../../../kernel/src/handler.js';
import type { Publish } from '../../../kernel/src/output.js';
import { log } from '../../../kernel/src/streams.js';
import { ask, listenThrough, look } from '../kernel/shared.js';
import type { KernelWorker, OutgoingMessage, Request } from '../messages.js';
import { useCompiler } from './checks.js';
import { captureConsole } from './console.js';
import { load } from './modules.js';
import { page, setPage } from './page.js';
import { answerHelpRequest } from './pager.js';
import { cancelTimers, forgetTimers, trackTimers } from './timers.js';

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
void load('quorumlab').then(() => import('../quorumlab/save.node.js'));
