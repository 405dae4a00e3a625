/** Cells start no threads here. */
export function clearInterrupted(): void {}
export function terminateWorkers(): void {}
