/**
 * The last way to stop a cell: its JavaScript is ended from outside, wherever it is. But only the user's: the
 * same thread runs the kernel, which must never lose half of what it was doing.
 *
 * No signal is sent: Node takes one for the end of the process while it goes from one way of handling it to
 * another, which it does around each script that `breakOnSigint` lets one stop.
 */
import { type Debugger, type InspectorNotification, Session } from 'node:inspector';
import { distUrl } from '../dist-url.js';
import { CELL, CRITICAL, JOB, job, type Shared, STEP } from './shared-state.js';

const KERNEL = distUrl('.').href;
/** Code that is not the user's: the kernel's own, that of tslab and its compiler, and Node's. */
const OWN = [
  'node:',
  KERNEL,
  // Wherever npm put them.
  '/node_modules/tslab/',
  '/node_modules/@tslab/',
];
/** How long the kernel's own code is left alone; longer each time, for to be looked at makes it slow. */
const AGAIN_MS = 10;
/** How long a job is kept from going on to what is critical, until it may be ended. */
const CLAIM_MS = 5;

/**
 * Whether an end was asked for that has not come: on a busy machine that takes a while. Another that was asked for meanwhile
 * would end what runs next, such as what hears of the interrupt.
 */
let isAsked = false;

/** Node's code that loads modules. */
const LOADING = 'node:internal/modules/';

/**
 * Ends the JavaScript that the main thread runs, as soon as it is the user's and not in the compiler, and unless
 * a cell later than `cell` has begun.
 *
 * @param steps whether a step (`inStep`) may be ended, and the loading of a module, half of which would stay
 * @returns a function that gives up on it
 */
export function terminateUserCode(shared: Shared, cell: number, steps: boolean): () => void {
  if (isAsked) return () => {};
  const session = new Session();
  session.connectToMainThread();
  if (!claimJob(shared, cell, steps)) return stopWhereUsers(session, shared, cell, steps);
  terminate(session, shared);
  // The job waits for its end now.
  return () => {};
}

/** Ends what runs, which `JOB` says is being ended. */
function terminate(session: Session, shared: Shared): void {
  isAsked = true;
  session.post('Runtime.terminateExecution', () => {
    isAsked = false;
    // What runs now is something else, and must not wait for this.
    Atomics.compareExchange(shared, JOB, job.ending, job.none);
    session.disconnect();
  });
}

/** Whether the main thread is in a job that was meant to be stopped, which from now on cannot end by itself. */
function claimJob(shared: Shared, cell: number, steps: boolean): boolean {
  if (Atomics.compareExchange(shared, JOB, job.running, job.ending) !== job.running) return false;
  // What is critical now is let end; nothing critical begins.
  const until = performance.now() + CLAIM_MS;
  const isBusy = (): boolean =>
    Atomics.load(shared, CRITICAL) > 0 || (!steps && Atomics.load(shared, STEP) > 0);
  while (isBusy() && performance.now() < until);
  if (!isBusy() && Atomics.load(shared, CELL) === cell) return true;
  Atomics.store(shared, JOB, job.running);
  return false;
}

/** Whether a script is the user's; what has no address was made by other code, which stands below it. */
function isUsers(url = ''): boolean {
  return url !== '' && !OWN.some((own) => url.includes(own));
}

/** What runs may be anyone's: the thread is paused, as by a debugger, and looked at. */
function stopWhereUsers(session: Session, shared: Shared, cell: number, steps: boolean): () => void {
  let again: NodeJS.Timeout | undefined;
  let pause = AGAIN_MS;
  let over = false;
  const resume = (): void => {
    try {
      session.post('Debugger.resume');
    } catch {
      // The session has ended, and its pauses with it.
    }
  };
  const urls = new Map<string, string>();
  session.on(
    'Debugger.scriptParsed',
    ({ params }: InspectorNotification<Debugger.ScriptParsedEventDataType>) => {
      urls.set(params.scriptId, params.url);
    },
  );
  session.on('Debugger.paused', ({ params }: InspectorNotification<Debugger.PausedEventDataType>) => {
    // An earlier attempt may have asked for a pause too: the thread would stay in it.
    if (over) return resume();
    const frames = params.callFrames.map((frame) => ({ ...frame, url: urls.get(frame.location.scriptId) }));
    const users = frames.some(({ url }) => isUsers(url));
    const critical = frames.some(
      ({ url, functionName }) =>
        (url?.startsWith(KERNEL) && functionName === 'critical') ||
        (!steps && (url?.startsWith(LOADING) || (url?.startsWith(KERNEL) && functionName === 'inStep'))),
    );
    over = users && !critical && Atomics.load(shared, CELL) === cell;
    if (over) {
      // It goes on for a moment, and must not enter what may not be cut short. What an end has left raised falls.
      Atomics.store(shared, CRITICAL, 0);
      Atomics.store(shared, JOB, job.ending);
      terminate(session, shared);
    } else {
      again = setTimeout(() => session.post('Debugger.pause'), pause);
      pause *= 2;
    }
    resume();
  });
  session.post('Debugger.enable');
  session.post('Debugger.pause');
  return () => {
    clearTimeout(again);
    if (!over) session.disconnect();
    over = true;
  };
}
