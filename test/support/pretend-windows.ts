import { onTestFinished } from 'vitest';

/** Makes `process.platform` name Windows until the test ends. */
export function pretendWindows(): void {
  const { platform } = process;
  Object.defineProperty(process, 'platform', { value: 'win32' });
  onTestFinished(() => void Object.defineProperty(process, 'platform', { value: platform }));
}
