import { type Debugger, type Runtime, Session } from 'node:inspector';

/** The file and the line in which a function was written. JavaScript itself does not tell, but its debugger does. */
export function locateFunction(sought: unknown): readonly [url: string, line: string] | undefined {
  const session = new Session();
  session.connect();
  const urls = new Map<string, string>();
  session.on('Debugger.scriptParsed', ({ params }) => urls.set(params.scriptId, params.url));
  const held = globalThis as { soughtFunction?: unknown };
  held.soughtFunction = sought;
  let place: readonly [string, string] | undefined;
  // In its own thread a session answers before `post` returns.
  session.post('Debugger.enable');
  session.post('Runtime.evaluate', { expression: 'soughtFunction' }, (_, answer) => {
    const { objectId } = (answer as Runtime.EvaluateReturnType).result;
    session.post('Runtime.getProperties', { objectId: objectId as string }, (_, properties) => {
      const { internalProperties = [] } = properties as Runtime.GetPropertiesReturnType;
      const location = internalProperties.find(({ name }) => name === '[[FunctionLocation]]')?.value?.value as
        | Debugger.Location
        | undefined;
      const url = urls.get(location?.scriptId ?? '');
      if (location !== undefined && url) place = [url, String(location.lineNumber + 1)];
    });
  });
  delete held.soughtFunction;
  session.disconnect();
  return place?.[0].startsWith('file:') ? place : undefined;
}
