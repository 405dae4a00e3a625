import type { Detector } from '../../../../dist/util/decode-text.js';

let detector: Detector | undefined;

/** Downloads the detector of encodings when a cell first reads a file. `readRows` is synchronous, so it cannot import it. */
export function loadDetector(): Detector {
  if (detector !== undefined) return detector;
  const request = new XMLHttpRequest();
  request.open('GET', new URL('jschardet.js', import.meta.url), false);
  request.send();
  detector = new Function(`${request.responseText}\nreturn jschardet.chardet;`)() as Detector;
  return detector;
}
