import { expect, onTestFinished, test } from 'vitest';
import { serve } from '../../web/build/serve.mjs';
import { folderWith } from '../support/temp-folder.js';

test('the preview server goes on after an address that cannot be decoded or parsed', async () => {
  const { url, close } = await serve(folderWith({ 'a b.html': 'found' }));
  onTestFinished(close);
  for (const path of ['/100%.html', '/%E0%A4%A', '/%00', '//'])
    expect([400, 404], path).toContain((await fetch(url + path)).status);
  expect(await (await fetch(`${url}/a%20b.html`)).text()).toBe('found');
});
