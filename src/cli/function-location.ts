import { type Debugger, type Runtime, Session } from 'node:inspector';

/** Finds the file and line where a function is defined. Only the inspector exposes this. */
export function locateFunction(fn: unknown): readonly [url: string, line: string] | undefined {
  const session = new Session();
  session.connect();
  const urls = new Map<string, string>();
  session.on('Debugger.scriptParsed', ({ params }) => urls.set(params.scriptId, params.url));
  const globals = globalThis as { soughtFunction?: unknown };
  globals.soughtFunction = fn;
  let result: readonly [string, string] | undefined;
  // A session in the same thread answers synchronously.
  session.post('Debugger.enable');
  session.post('Runtime.evaluate', { expression: 'soughtFunction' }, (_, answer) => {
    const { objectId } = (answer as Runtime.EvaluateReturnType).result;
    session.post('Runtime.getProperties', { objectId: objectId as string }, (_, properties) => {
      const { internalProperties = [] } = properties as Runtime.GetPropertiesReturnType;
      const location = internalProperties.find(({ name }) => name === '[[FunctionLocation]]')?.value?.value as
        | Debugger.Location
        | undefined;
      const url = urls.get(location?.scriptId ?? '');
      if (location !== undefined && url) result = [url, String(location.lineNumber + 1)];
    });
  });
  delete globals.soughtFunction;
  session.disconnect();
  return result?.[0].startsWith('file:') ? result : undefined;
}
