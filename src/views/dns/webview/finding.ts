/** Renders a DNS answer as a sentence, causes with fixes, and a diagram: name → VIP → tasks. */

import { make, say } from '../../webview/dom';
import { finalTargets, targetsMissingFrom } from '../model/targets';
import type { Answer, Cause, Explanation, Fix, Target } from '../protocol';

export interface FixRunner {
  readonly readOnly: boolean;
  run(fix: Fix): void;
}

export type Owners = ReadonlyMap<string, string>;

export function button(label: string, pressed: () => void, className = ''): HTMLButtonElement {
  const made = make('button', className, label);
  made.type = 'button';
  made.addEventListener('click', pressed);
  return made;
}

function box(className: string, ...parts: (Node | string)[]): HTMLElement {
  const made = make('div', className);
  made.append(...parts);
  return made;
}

/** Renders an answer, and marks the parts that have changed since the user asked. */
export function answerView(
  { finding, first, result }: Answer & { readonly result: string },
  title: string,
  fixer: FixRunner,
): HTMLElement[] {
  const ends = finalTargets(finding);
  const [added, removed] = first
    ? [targetsMissingFrom(first.ends, ends), targetsMissingFrom(ends, first.ends)]
    : [[], []];
  const view = findingView(finding, title, fixer, added);
  if (first && (first.result !== result || added.length + removed.length > 0)) {
    const text = first.result === result ? say('changedSince') : say('changedFrom', first.result, result);
    view.querySelector('.sentence')?.after(make('p', 'change', text));
    const gone = truncatedList(removed, 5, (some) => some.map((target) => targetView(target, target.node)));
    if (removed.length > 0) view.append(box('removed', gone));
  }
  return [view];
}

export function findingView(
  finding: Explanation,
  title: string,
  fixer: FixRunner,
  added: readonly Target[] = [],
): HTMLElement {
  const view = make('section');
  if (title) view.append(make('h2', '', title));
  view.append(make('p', `sentence ${finding.isGood ? 'good' : 'bad'}`, finding.sentence));

  const picture = diagram(finding, new Set(added));
  const warnings = finding.causes.filter(({ isNote }) => !isNote).map((cause) => causeView(cause, fixer));
  // Addresses are the answer, so warnings stand beside or below them. Without any, the cause is the answer.
  if (finding.targets.length === 0) view.append(...warnings, ...(!finding.isGood && finding.from ? [picture] : []));
  else view.append(warnings.length > 0 ? box('beside', picture, box('warnings', ...warnings)) : picture);

  view.append(...finding.causes.filter(({ isNote }) => isNote).map((cause) => causeView(cause, fixer)));
  return view;
}

export function causeView({ text, advice, hover, fixes = [], isNote }: Cause, fixer: FixRunner): HTMLElement {
  const words = box('', make('p', '', text), ...(advice ? [make('p', 'quiet', advice)] : []));
  if (hover) words.title = hover;
  const buttons = fixes.map((fix) => {
    const made = button(fix.label, () => fixer.run(fix));
    made.dataset.fix = fix.kind;
    const changes = fix.kind === 'command' ? fix.command !== 'showLogs' : fix.kind !== 'ask';
    if (changes && fixer.readOnly) Object.assign(made, { disabled: true, title: say('readOnly') });
    return made;
  });
  return box(isNote ? 'cause note' : 'cause', words, ...buttons);
}

/** Highlights the first fix, unless the fault is on the map, whose own button for the same repair is highlighted. */
export function markPrimaryFix(result: HTMLElement): void {
  if (!result.querySelector('[data-fix="repair"]'))
    result.querySelector('[data-fix]:enabled')?.classList.add('primary');
}

function taskLabel(targets: readonly Target[]): HTMLElement[] {
  if (targets.some(({ kind }) => kind !== 'task')) return [];
  return [Object.assign(make('small', 'term', say('tasks')), { title: say('taskHover') })];
}

function diagram({ name, from, targets }: Explanation, added: ReadonlySet<Target>): HTMLElement {
  const taskView = (task: Target) => {
    const view = targetView(task, task.node);
    view.classList.toggle('new', added.has(task));
    return view;
  };
  const next = (stage: HTMLElement) => box('next', box('arrow'), stage);
  const ends = (tasks: readonly Target[], none: string) =>
    next(
      tasks.length > 0
        ? box(
            'stage tasks',
            ...taskLabel(tasks),
            truncatedList(tasks, 8, (some) => some.map(taskView)),
          )
        : box('stage none', say(none)),
    );
  const ways = targets.flatMap((target) => {
    if (!target.behind) return [];
    const vip = box('stage vip', make('small', '', say('virtual', target.network ?? '')), targetView(target));
    return box('way', next(vip), ends(target.behind, 'noTask'));
  });
  const direct = targets.filter(({ behind }) => !behind);
  if (direct.length > 0 || ways.length === 0) ways.push(box('way', ends(direct, 'noAddress')));
  return box(
    'picture',
    box('stage', make('small', '', say('askedFrom', from)), make('strong', '', name)),
    box('ways', ...ways),
  );
}

export function targetView({ address, owner, kind }: Target, detail = ''): HTMLElement {
  const view = box(`target ${kind}`, make('code', '', address), ' ', make('span', '', owner));
  if (detail) view.append(' ', make('span', 'quiet', detail));
  return view;
}

/** Renders the first few items of a list, with a button that shows the rest. */
export function truncatedList<Item>(
  items: readonly Item[],
  most: number,
  draw: (some: readonly Item[]) => HTMLElement[],
): HTMLElement {
  const view = box('few', ...draw(items.slice(0, most)));
  if (items.length > most)
    view.append(button(say('showAll', items.length), () => view.replaceChildren(...draw(items)), 'small'));
  return view;
}

export const ownersIn = (finding: Explanation | undefined): Owners =>
  new Map(finding?.targets.map(({ address, owner }) => [address, owner]));

/** Fills an element with text. CSS shows the owner beside each address, so copied text stays exact. */
export function withOwners<Place extends HTMLElement>(place: Place, text: string, owners: Owners): Place {
  place.replaceChildren();
  for (const word of text.split(/([^\w.:-]+)/)) {
    const owner = owners.get(word);
    if (owner === undefined) place.append(word);
    else place.appendChild(make('span', '', word)).dataset.owner = owner;
  }
  place.normalize();
  return place;
}
