/* `npm run bench` runs the default benchmarks, and `npm run bench -- sample` only the named topics. */

import { benchKernel } from '../kernel/bench/kernel.ts';
import { benchPython } from '../scripts/bench-venv.mjs';
import { benchGeneralsSampling } from './byzantine/sampling.ts';
import { benchByzantine } from './byzantine.ts';
import { benchChecks } from './checks.ts';
import { benchCrashes } from './crashes.ts';
import { benchDiagrams } from './diagrams.ts';
import { benchExplore, benchLarge, benchModels, benchUnbounded } from './explore.ts';
import { benchFirstCell } from './first-cell.ts';
import { benchFootprint } from './footprint.ts';
import { benchFuzz } from './fuzz.ts';
import { benchGrowing } from './growing.ts';
import { benchHandlers } from './handlers.ts';
import { benchByzantineLab } from './labs/byzantine-lab.ts';
import { benchPaxosLab } from './labs/paxos-lab.ts';
import { benchLinearize } from './linearize.ts';
import { benchOwnAttacks, benchOwnCurves, benchOwnRounds } from './own.ts';
import { benchPrerequisites } from './prerequisites.ts';
import { benchProblems } from './problems.ts';
import { benchProofs } from './proofs.ts';
import { benchReport } from './report.ts';
import { benchSample } from './sample.ts';
import { benchSearch } from './search.ts';
import { benchSite } from './site.ts';
import { benchSolve } from './solve.ts';
import { benchStepCache } from './step-cache.ts';
import { benchTwoCores } from './two-cores.ts';
import { benchTyping } from './typing.ts';
import { benchVerdicts } from './verdicts.ts';
import { benchWorkers } from './workers.ts';
import { benchWorstCase } from './worst-case.ts';

const topics: Record<string, () => Promise<void>> = {
  own: async () => benchOwnCurves(),
  'own-rounds': async () => benchOwnRounds(),
  'step-cache': async () => benchStepCache(),
  proofs: async () => benchProofs(),
  'worst-case': async () => benchWorstCase(),
  search: async () => benchSearch(),
  crashes: async () => benchCrashes(),
  explore: async () => benchExplore(),
  'explore-unbounded': async () => benchUnbounded(),
  solve: async () => benchSolve(),
  linearize: async () => benchLinearize(),
  generals: async () => benchGeneralsSampling(),
  sample: async () => benchSample(await benchPython('sample', ['simpy==4.1.2'])),
  diagrams: async () => await benchDiagrams(),
  prerequisites: async () => await benchPrerequisites(),
  report: async () => benchReport(),
  workers: async () => await benchWorkers(),
  growing: async () => benchGrowing(await benchPython('sample', ['simpy==4.1.2'])),
  kernel: async () => await benchKernel(await benchPython('kernel', ['ipykernel==7.4.0', 'deno==2.9.8'])),
};

/** Topics that run only when named, because they need minutes, much memory, Linux or a built site. */
const onDemand: typeof topics = {
  'explore-large': async () => benchLarge(),
  'explore-models': async () => benchModels(),
  'own-attacks': async () => benchOwnAttacks(),
  'two-cores': async () => benchTwoCores(),
  byzantine: async () => benchByzantine(),
  checks: async () => await benchChecks(),
  'first-cell': async () => {
    if (process.platform !== 'linux')
      return console.error('The first-cell benchmark reads /proc, so it needs Linux.');
    await benchFirstCell();
  },
  footprint: async () => {
    if (process.platform !== 'linux')
      return console.error('The footprint benchmark reads /proc, so it needs Linux.');
    await benchFootprint(await benchPython('footprint', ['ipykernel==7.4.0', 'matplotlib==3.11.2']));
  },
  fuzz: async () => benchFuzz(),
  handlers: async () => benchHandlers(),
  grade: async () => (await import('./grade.ts')).benchGrade(),
  labs: async () => {
    benchPaxosLab();
    benchByzantineLab();
  },
  problems: async () => await benchProblems(),
  site: async () => benchSite(),
  typing: async () => benchTyping(),
  verdicts: async () => benchVerdicts(),
};

const asked = process.argv.slice(2);
const unknown = asked.find((topic) => !(topic in topics) && !(topic in onDemand));
if (unknown !== undefined) {
  console.error(
    `Unknown benchmark '${unknown}'. Use one of: ${Object.keys({ ...topics, ...onDemand }).join(', ')}.`,
  );
  process.exit(2);
}
for (const topic of asked.length > 0 ? asked : Object.keys(topics))
  await { ...topics, ...onDemand }[topic]?.();
