/** The front page: what this is, a live plot, a game and the chapters. */
import { challenge, paxosRound, sliders } from '../../../dist/index.js';
import { displaySymbol } from '../../../dist/jupyter/display.js';
import { escapeHtml } from '../../../export/dist/report/web-page/index.js';
import { getJupyterAddress } from '../../src/site/page-addresses.ts';
import { groupChapters } from './navigation.mjs';

/** @typedef {import('./convert-pages.mjs').Page} Page */

/**
 * @param {Page[]} chapters
 * @returns {Promise<Page>}
 */
export async function createFrontPage(chapters) {
  const [first] = chapters;
  if (first === undefined) throw new Error('The site needs at least one notebook in notebooks/.');
  const plot = await sliders(paxosRound, { nodes: [3, 5, 7, 9] }, { outcomes: ['success'] })[displaySymbol]();
  const lead =
    'Quorumlab is a workbook on distributed agreement. Run the classic protocols, from snapshots to Paxos and ' +
    'Byzantine generals. Measure how often they succeed, and break them yourself.';
  const html = `<main class="front">
<section class="hero">
<div>
<h1>Messages get lost. <em>Can computers still agree?</em></h1>
<p class="lead">${lead}</p>
<p class="actions">
<a class="button primary" href="${escapeHtml(first.address)}">Start reading</a>
<a class="button" href="${escapeHtml(getJupyterAddress(first.file))}">Run it as a notebook</a>
</p>
<p class="aside">It all runs in your browser, with nothing to install.</p>
</div>
<div class="widget">
<h2>How often does one round of Paxos succeed?</h2>
<p class="aside">Move the sliders. Do more nodes always help?</p>
${plot['text/html']}
</div>
</section>
<section>
<h2>You are the network</h2>
<p>Two generals win only if they attack together. They exchange three messages, and you decide which ones arrive.</p>
<div class="widget">${challenge('lone attack').html}</div>
</section>
${groupChapters(chapters).map(writeGroup).join('\n')}
<p class="aside">Teaching a course? See <a href="docs/course.html">how to hand out and grade the assignments</a>.</p>
</main>`;
  return {
    file: '',
    address: 'index.html',
    title: 'Distributed agreement, run and broken by you',
    lead,
    html,
  };
}

/** @param {{ title: string, members: Page[] }} group */
const writeGroup = ({ title, members }) => `<section>
<h2>${title}</h2>
<ul class="chapters">${members.map(writeCard).join('\n')}</ul>
</section>`;

/** @param {Page} chapter */
function writeCard({ address, title, lead, html }) {
  // A figure in a fold would give away a guess.
  const figure = /<img src="\.\.\/([^"]+)"/.exec(html.replace(/<details.*?<\/details>/gs, ''))?.[1];
  const picture = figure ? `<img src="${figure}" alt="" loading="lazy">` : '';
  return `<li><a href="${escapeHtml(address)}"><span class="picture">${picture}</span><h3>${escapeHtml(title)}</h3><p>${escapeHtml(lead)}</p></a></li>`;
}
