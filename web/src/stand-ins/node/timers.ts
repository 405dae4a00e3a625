/** The original timers, captured before they are wrapped for cells. */
const { clearInterval, clearTimeout, setTimeout } = globalThis;

export default {
  clearInterval: clearInterval.bind(globalThis),
  clearTimeout: clearTimeout.bind(globalThis),
  setTimeout: setTimeout.bind(globalThis),
  setImmediate,
};

/** Nested `setTimeout` calls are clamped to 4 ms, but messages are not. */
const { port1, port2 } = new MessageChannel();
const waiting: (() => void)[] = [];
port1.onmessage = () => waiting.shift()?.();

function setImmediate(work: () => void): void {
  waiting.push(work);
  port2.postMessage(undefined);
}
