import type { Move } from '../../../engines/state-space/moves.js';
import type { Choice } from '../../../play/next-choices.js';
import { html, say } from '../../page/dom.js';
import { storeSnapshots } from '../../page/store-snapshots.js';
import { answerText, EARLY, endedText, HOW, KEYS, LOOKING, TAPPED, wouldText } from '../status-text.js';
import type { Model } from '../widget-state.js';
import { waysOf } from './history-bar.js';
import { lanesOf } from './node-lanes.js';
import { linesOver } from './space-time-diagram.js';

/*
 * The page of a play. It draws a stage, and tells which moves are made; what a move does is worked out elsewhere: by the kernel, or in
 * the page itself.
 */

const textOf = (moves: readonly Move[]): string => JSON.stringify(moves);
const isIn = (target: EventTarget | null, name: string): boolean =>
  (target as Element | null)?.closest(`.${name}`) != null;

function render({ model, el }: { readonly model: Model; readonly el: HTMLElement }): () => void {
  const begun = model.get('stage');
  const names = begun.nodes.map(({ name }) => name);
  const root = html('div', 'ql-page ql-play');
  // JupyterLab's own keys would delete the cell.
  root.dataset.lmSuppressShortcuts = 'true';
  root.tabIndex = -1;
  const [goal, ended] = [html('p', 'goal', model.get('goal')), html('span', 'ended')];
  goal.append(ended);
  const note = html('p', 'note', model.get('note'));
  const lanes = lanesOf(names.length);
  const lines = linesOver(lanes);
  const stage = html('div', 'stage');
  stage.append(lanes.root, lines.root);
  const [said, would] = [html('p', 'said'), html('p', 'would')];
  said.setAttribute('aria-live', 'polite');
  const controls = html('div', 'steps');
  const [undo, redo] = [html('button', 'undo', '← Back'), html('button', 'redo', 'Forth →')];
  const ways = waysOf();
  const asks = html('button', 'asks', model.get('asks'));
  asks.hidden = model.get('asks') === '';
  controls.append(undo, redo, ways.root, asks);
  const keys = html('p', 'keys');
  for (const [key, does] of KEYS) keys.append(html('kbd', '', key), ` ${does} \u2003`);
  root.append(goal, note, stage, said, would, controls, keys);
  el.replaceChildren(root);

  const stages = new Map([[textOf(begun.moves), begun]]);
  let shown = begun;
  let moves = begun.moves;
  /** What was taken back, or the way that was asked for: going forth plays it. */
  let future: readonly Move[] = [];
  /** What is said instead of what the last move did. */
  let told = '';
  /** The choice that was chosen once, and has to be chosen again. */
  let insisted = '';

  const isWaiting = (): boolean => !stages.has(textOf(moves));

  function go(to: readonly Move[], next: readonly Move[]): void {
    if (isWaiting()) return;
    [moves, future, told, insisted] = [to, next, '', ''];
    model.set('moves', moves);
    model.save_changes();
    draw();
  }
  function make(move: Move): void {
    const [next, ...rest] = future;
    go([...moves, move], next && textOf([next]) === textOf([move]) ? rest : []);
  }
  /** To where so many moves are made, of those that were made or taken back. */
  function goTo(made: number): void {
    const all = [...moves, ...future];
    if (made >= 0 && made <= all.length && made !== moves.length) go(all.slice(0, made), all.slice(made));
  }
  function ask(): void {
    if (asks.hidden || isWaiting()) return;
    told = LOOKING;
    model.set('asked', moves);
    model.save_changes();
    draw();
  }

  function draw(): void {
    const now = stages.get(textOf(moves));
    if (!now) return;
    const active = document.activeElement;
    const hadFocus = root.contains(active);
    const focused = buttons().findIndex((button) => button.parentElement === active?.parentElement);
    shown = now;
    lanes.draw(now);
    lines.draw(now);
    ways.draw(moves.length, moves.length + future.length);
    say(ended, endedText(now));
    say(said, told || now.said || HOW);
    say(would, '');
    undo.disabled = moves.length === 0;
    redo.disabled = future.length === 0;
    const all = buttons();
    // The focus stays here, where what had it is gone or asleep: the notebook would take the next key for a command.
    const holder = document.activeElement as HTMLButtonElement | null;
    if (hadFocus && (!root.contains(holder) || holder?.disabled)) {
      (all[Math.max(0, Math.min(focused, all.length - 1))] ?? root).focus({ preventScroll: true });
    }
    const first = all.find((button) => button === document.activeElement) ?? all[0];
    for (const button of all) button.tabIndex = button === first ? 0 : -1;
  }

  /** What can happen next, from top to bottom. (By their places: to ask where they are would lay the page out.) */
  const buttons = (): HTMLButtonElement[] =>
    lanes.lanes.flatMap(({ root: lane }) =>
      [...lane.querySelectorAll<HTMLButtonElement>('.go')].sort((a, b) => placeOf(a) - placeOf(b)),
    );
  const placeOf = (button: HTMLElement): number => Number(button.parentElement?.dataset.place ?? 1_000);
  const choiceAt = (target: EventTarget | null): Choice | undefined => {
    const key = (target as Element | null)?.closest<HTMLElement>('.choice')?.dataset.key;
    return shown.choices.find((choice) => choice.key === key);
  };
  const buttonAt = (target: EventTarget | null) =>
    isIn(target, 'lose') ? 'lose' : isIn(target, 'twice') ? 'twice' : 'go';

  /** Says what would happen, and shows the message on its way. */
  function look(target: EventTarget | null): void {
    const choice = choiceAt(target);
    say(would, choice ? wouldText(choice, buttonAt(target), names) : '');
    for (const arrow of root.querySelectorAll<SVGElement>('.flying')) {
      arrow.classList.toggle('hot', choice?.numbers.includes(Number(arrow.dataset.number)) === true);
    }
  }

  /** @param isTapped where nothing shows what it would do before it is done, it is done the second time */
  function choose(target: EventTarget | null, choice: Choice, isTapped: boolean): void {
    const button = buttonAt(target);
    const move = { go: choice.move, lose: choice.lose, twice: choice.duplicate }[button];
    const isEarly = button === 'go' && choice.early;
    if (move !== null && (insisted === choice.key || !(isTapped || isEarly))) {
      make(move);
      return;
    }
    look(target);
    if (move === null) return;
    insisted = choice.key;
    say(said, isEarly ? EARLY : TAPPED);
  }

  let isTouched = false;
  root.addEventListener('pointerdown', ({ pointerType }) => {
    isTouched = pointerType === 'touch';
  });
  root.addEventListener('click', ({ target }) => {
    const element = target as HTMLElement | SVGElement;
    const choice = choiceAt(element);
    const crash = shown.nodes[Number(element.dataset.crash)]?.crash;
    const point = element.closest<SVGElement>('[data-after]');
    if (choice) choose(element, choice, isTouched);
    else if (crash) make(crash);
    else goTo(point ? Number(point.dataset.after) : ways.at(element));
  });
  undo.addEventListener('click', () => goTo(moves.length - 1));
  redo.addEventListener('click', () => goTo(moves.length + 1));
  asks.addEventListener('click', ask);
  root.addEventListener('pointerover', ({ target, pointerType }) => {
    if (pointerType !== 'touch') look(target);
  });
  root.addEventListener('focusin', ({ target }) => {
    if ((target as Element).matches(':focus-visible')) look(target);
  });

  const step = (by: number) => (): void => {
    const all = buttons();
    const at = all.indexOf(document.activeElement as HTMLButtonElement);
    all[at < 0 ? 0 : (at + by + all.length) % all.length]?.focus();
  };
  const lose = (): void => {
    const move = choiceAt(document.activeElement)?.lose;
    if (move) make(move);
  };
  const does: Readonly<Record<string, () => void>> = {
    ArrowLeft: () => goTo(moves.length - 1),
    ArrowRight: () => goTo(moves.length + 1),
    ArrowDown: step(1),
    ArrowUp: step(-1),
    Home: () => goTo(0),
    End: () => goTo(moves.length + future.length),
    x: lose,
    Delete: lose,
    w: ask,
  };
  root.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    // The notebook must hear of no key: they are its commands.
    event.stopPropagation();
    if (!Object.hasOwn(does, event.key)) return;
    event.preventDefault();
    does[event.key]?.();
  });

  function onStage(): void {
    const now = model.get('stage');
    stages.set(textOf(now.moves), now);
    // Somebody else has moved: another view of the same play.
    if (textOf(model.get('moves')) !== textOf(moves)) [moves, future, told] = [now.moves, [], ''];
    draw();
  }
  function onAnswer(): void {
    const answer = model.get('answer');
    if (!answer || textOf(answer.from) !== textOf(moves)) return;
    if (answer.moves) future = answer.moves;
    told = answerText(answer);
    draw();
  }
  model.on('change:stage', onStage);
  model.on('change:answer', onAnswer);
  const resized = new ResizeObserver(() => lines.draw(shown));
  resized.observe(stage);
  draw();
  return () => {
    resized.disconnect();
    model.off('change:stage', onStage);
    model.off('change:answer', onAnswer);
  };
}

export default { initialize: storeSnapshots, render };
