/** Modules whose functions are not copied into programs, by their names there: they know the engines, or are large. */
export const LIBRARY = {
  quorumlab: 'quorumlab',
  sampling: 'quorumlab/dist/engines/simulate/count-outcomes',
  measuring: 'quorumlab/dist/engines/simulate/measure',
  curves: 'quorumlab/dist/protocols/byzantine/ed25519',
};

/** The part of the library that a thread of a crew has from the start. */
export const ENGINE = 'quorumlab/dist/engines/batches/worker-exports';
