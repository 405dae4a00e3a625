import { onTestFinished, vi } from 'vitest';

/** Sets the date for the current test, because the timestamps in the course of `d3982ea` must not be in the future. */
export function setDateAfterStoredCourse(): void {
  vi.useFakeTimers({ now: new Date('2027-03-01'), toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
}
