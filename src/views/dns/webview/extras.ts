/** The DNS panel's extras: the table of answers, the watched name, and open resolvers. */

import { element, make, say } from '../../webview/dom';
import { shortName } from '../model/names';
import type { AnswerTable, FromPage, OpenResolver, Target, WatchState } from '../protocol';
import type { FixRunner } from './finding';
import { causeView, ownersIn, targetView, truncatedList, withOwners } from './finding';

export function createTableElement(caption: string, heads: readonly string[]): HTMLTableElement {
  const table = make('table');
  const head = make('tr');
  head.append(...heads.map((key) => Object.assign(make('th', '', say(key)), { scope: 'col' })));
  table.append(make('caption', '', caption), head);
  return table;
}

export function answerTableView(
  { by, question, at, answers }: AnswerTable,
  real: string,
  fixer: FixRunner,
): HTMLElement {
  const title = say(by === 'node' ? 'everyNode' : 'fromEveryService', `${question.name} ${question.type}`);
  const hasLearned = by === 'node' && !real;
  const table = createTableElement(`${title} · ${real ? say('expected', real) : at}`, [
    by,
    'askedBy',
    'answer',
    ...(hasLearned ? ['learned'] : []),
  ]);
  for (const { node, asker, answer, learned, differs, finding, isChanged } of answers) {
    const isOdd = differs && by === 'node';
    const row = make('tr', isOdd ? 'differs' : '');
    const label = make('th', finding ? (finding.isGood ? 'good' : 'bad') : 'quiet', node);
    label.scope = 'row';
    const said = make('td', finding ? '' : 'quiet');
    if (!finding) said.append(learned);
    else if (finding.targets.length > 0)
      said.append(truncatedList(finding.targets, 6, (some) => some.map(withNetwork)));
    else if (finding.causes.length === 0) said.append(answer);
    if (isOdd) said.append(make('span', 'badge', say('differs')));
    if (isChanged) said.append(make('span', 'badge new', say('changed')));
    said.append(...(finding?.causes ?? []).map((cause) => causeView(cause, fixer)));
    row.append(label, make('td', 'quiet', by === 'node' ? shortName(asker) : finding?.from), said);
    if (hasLearned) row.append(withOwners(make('td', 'quiet'), finding ? learned : '', ownersIn(finding)));
    table.append(row);
  }
  return table;
}

const withNetwork = (target: Target): HTMLElement =>
  targetView(target, target.network ? say('virtual', target.network) : target.node);

export function showWatch(watch: WatchState | undefined): void {
  element('watch-column').hidden = !watch;
  if (!watch) return;
  element('watched').textContent = `${watch.question.name} ${watch.question.type}`;
  const changes = (targets: readonly Target[], kind: string) => {
    const list = truncatedList(targets, 5, (some) => some.map(withNetwork));
    list.classList.add(kind);
    return list;
  };
  element('watch').replaceChildren(
    ...watch.lines.map(({ at, text, bad, added, removed }) => {
      const line = make('li', bad ? 'miss' : 'hit');
      line.append(
        make('time', '', at),
        ' ',
        make('span', '', text),
        changes(added, 'added'),
        changes(removed, 'removed'),
      );
      return line;
    }),
  );
}

export function showResolvers(resolvers: readonly OpenResolver[], send: (message: FromPage) => void): void {
  const list = element('resolvers');
  list.hidden = resolvers.length === 0;
  list.setAttribute('aria-label', say('resolversTitle'));
  list.replaceChildren(
    ...resolvers.map(({ id, container, command }) => {
      const line = make('li');
      const button = (key: string, kind: 'copyResolver' | 'closeResolver') => {
        const made = make('button', 'small', say(key));
        made.type = 'button';
        made.setAttribute('aria-label', `${say(key)}: ${command}`);
        made.addEventListener('click', () => send({ kind, id }));
        return made;
      };
      const name = container.split(' · ').map(shortName).join(' · ');
      line.append(make('code', '', command), make('span', 'quiet', name));
      line.append(button('copy', 'copyResolver'), button('closeResolver', 'closeResolver'));
      return line;
    }),
  );
}
