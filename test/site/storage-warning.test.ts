import { devices } from 'playwright-core';
import { expect, test } from 'vitest';
import { isWebKit } from '../../web/src/site/storage-warning.ts';

const IPHONE =
  'Mozilla/5.0 (iPhone; CPU iPhone OS 18_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko)';

test.each([
  ['Safari on a Mac', devices['Desktop Safari'].userAgent, true],
  ['Safari on an iPad', devices['iPad Mini'].userAgent, true],
  ['Chrome on an iPhone', `${IPHONE} CriOS/138.0.7204.119 Mobile/15E148 Safari/604.1`, true],
  ['Firefox on an iPhone', `${IPHONE} FxiOS/140.0 Mobile/15E148 Safari/605.1.15`, true],
  ['Edge on an iPhone', `${IPHONE} EdgiOS/138.0.3351.83 Version/18.0 Mobile/15E148 Safari/604.1`, true],
  ["an app's own browser on an iPhone", `${IPHONE} Mobile/15E148`, true],
  ['Chrome', devices['Desktop Chrome'].userAgent, false],
  ['Chrome on Android', devices['Pixel 7'].userAgent, false],
  ['Edge', devices['Desktop Edge'].userAgent, false],
  ['Firefox', devices['Desktop Firefox'].userAgent, false],
])('the warning about deleted storage is for WebKit only: %s', (_, userAgent, isWarned) => {
  expect(isWebKit(userAgent)).toBe(isWarned);
});
