const setting = process.env.QUORUMLAB_TEST_SEED || '1';

/** The seed of all generated test inputs. */
export const SEED: number = Number(setting);

// fast-check keeps 32 bits of a seed.
if (SEED !== (SEED | 0)) throw new Error(`QUORUMLAB_TEST_SEED must be a 32-bit integer, not "${setting}".`);
