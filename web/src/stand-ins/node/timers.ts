/** The page's timers as they were when the kernel began. */
const { clearInterval, clearTimeout, setTimeout } = globalThis;

export default {
  clearInterval: clearInterval.bind(globalThis),
  clearTimeout: clearTimeout.bind(globalThis),
  setTimeout: setTimeout.bind(globalThis),
  setImmediate,
};

/** `setTimeout` waits 4 ms where it follows itself; a message does not. */
const { port1, port2 } = new MessageChannel();
const waiting: (() => void)[] = [];
port1.onmessage = () => waiting.shift()?.();

function setImmediate(work: () => void): void {
  waiting.push(work);
  port2.postMessage(undefined);
}
