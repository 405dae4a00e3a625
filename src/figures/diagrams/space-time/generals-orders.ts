/* The default labels and notes for a run of the library's oral or signed messages. */
import type { Run, RunEvent } from '../../../engines/simulate/run.js';
import { isBuiltIn, isOralMessages } from '../../../experiments/decision-rules.js';
import { lookUp } from '../../../experiments/wording.js';
import type { Value } from '../../../model/values/value.js';
import { formatQuantity } from '../../core/format-text.js';
import { diffStates, formatCompact, readField } from '../../narration/describe-value.js';
import { formatArrowLabel } from '../../narration/message-labels.js';
import { findLoyalSystem } from '../../narration/run-ending.js';
import type { SpaceTimeOptions } from './options.js';

const COMMANDER = 0;
/** With more generals, the notes would make the diagram taller than a screen. */
const MAX_TALLIED_NODES = 5;

/** Returns default options that call the orders what `values` calls the decisions. */
export function viewOrders(run: Run, options: SpaceTimeOptions): SpaceTimeOptions {
  const loyal = findLoyalSystem(run);
  if (run.system === 'signed-messages' && isBuiltIn(loyal)) return viewSignedOrders(run, options);
  // From depth 2 on, a message bundles several orders.
  return isOralMessages(run, loyal) && Number(run.parameters.depth) <= 1 ? viewOralOrders(run, options) : {};
}

const coloursByName = ({ values, colour, types }: SpaceTimeOptions): boolean =>
  values !== undefined && colour === undefined && types === undefined;

function viewSignedOrders({ byzantine }: Run, options: SpaceTimeOptions): SpaceTimeOptions {
  // The number stays, because a printed state has only that.
  const nameOrder = (message: Value): string => {
    const bit = formatCompact(readField(message, 'bit') ?? null);
    const name = lookUp(options.values, bit);
    return name === undefined ? `order ${bit}` : `${name} (${bit})`;
  };
  const label = (message: Value): string => {
    const signers = readField(message, 'signers');
    if (!Array.isArray(signers)) return formatArrowLabel(message);
    // A traitor may have forged the signatures before its own.
    const isDoubtful = signers.length > 1 && byzantine.includes(signers.at(-1));
    return `${nameOrder(message)},\n${isDoubtful ? 'claims ' : ''}${formatQuantity(signers.length, 'signer')}`;
  };
  return { label, ...(coloursByName(options) && { colourBy: nameOrder }) };
}

/** In OM(1), a note also gives the orders that each lieutenant has heard. */
function viewOralOrders(run: Run, options: SpaceTimeOptions): SpaceTimeOptions {
  const { values, state, width } = options;
  const readOrder = (message?: Value): string =>
    ['0', '1'].find((order) => order === readField(message, 'orders')) ?? '';
  const label = (message: Value): string => lookUp(values, readOrder(message)) ?? formatArrowLabel(message);
  const tally = ({ index, node, decided }: RunEvent): string | null => {
    if (decided === undefined || node === COMMANDER || run.byzantine.includes(node)) return null;
    // A lieutenant's state stays the same if an order is late or repeated.
    const orders = run.events
      .slice(0, index)
      .filter((event) => event.node === node && event.kind === 'message')
      .filter(({ before, after }) => diffStates(before, after).length > 0)
      .map(({ message }) => readOrder(message))
      .filter((order) => order !== '');
    const heard = orders.map((order) => lookUp(values, order) ?? order);
    const missing = run.nodes - 1 - orders.length;
    return `heard ${heard.join(', ') || 'nothing'}${missing > 0 ? `\n(${missing} missing)` : ''}`;
  };
  const isTallied =
    run.parameters.depth === 1 &&
    run.nodes <= MAX_TALLIED_NODES &&
    state === undefined &&
    width === undefined;
  return {
    ...(values && { label }),
    ...(coloursByName(options) && { colourBy: label }),
    ...(isTallied && { notes: tally }),
  };
}
