export const providedNames = (): readonly string[] => ['quorumlab'];
