import { addStage, planStage } from '../engines/simulate/precision-stages.js';
import type { Counts, SampleOptions } from '../engines/simulate/sample.js';
import { countAll, type Ways, type Workload } from './async-driver.node.js';
import type { ParameterValues } from './batch-worker.node.js';

/**
 * The counts of each point: of `trials` trials or, with `precision`, of as many as each point needs. These are counted in the
 * stages of `sample`, so that the result is the same.
 */
export async function countEnough(
  workload: Workload,
  points: readonly { given: ParameterValues; point: number }[],
  { precision, confidence = 0.95, ...options }: SampleOptions,
  { onProgress, ...parallel }: Ways,
): Promise<Counts[]> {
  const asked = { precision, confidence, trials: options.trials };
  const numbers = points.map(({ point }) => point);
  const sums: Counts[] = [];
  for (let counted = 0; ; ) {
    const stage = planStage(numbers, sums, 0, asked);
    if (stage.length === 0 || parallel.signal?.aborted) return sums;
    const before = counted;
    const stretches = stage.map((one) => ({
      ...one,
      given: (points[one.index] as { given: ParameterValues }).given,
    }));
    const found = await countAll(workload, stretches, options, {
      ...parallel,
      onProgress: (done, of) => {
        counted = before + done;
        onProgress?.(counted, before + of);
      },
    });
    addStage(sums, stage, found);
  }
}
