/** The DNS panel's extras: the table of answers, the watched name, and open resolvers. */

import { element, make, say } from '../../webview/dom';
import { shortName } from '../model/names';
import { finalTargets } from '../model/targets';
import type { AnswerRow, AnswerTable, Client, FromPage, OpenResolver, Target, WatchState } from '../protocol';
import type { FixRunner } from './finding';
import { causeView, targetView, truncatedList } from './finding';

export function createTableElement(caption: string, heads: readonly string[]): HTMLTableElement {
  const table = make('table');
  const head = make('tr');
  head.append(...heads.map((key) => Object.assign(make('th', '', say(key)), { scope: 'col' })));
  table.append(make('caption', '', caption), head);
  return table;
}

/** Renders the answers from everywhere. The causes stand below the rows, so that they don't push any out of sight. */
export function answerTableView(
  { question, at, rows, causes, unasked, isReal }: AnswerTable,
  real: string,
  fixer: FixRunner,
): HTMLElement {
  const asked = question.type === 'A' ? question.name : `${question.name} ${question.type}`;
  const title = rows.length === 1 ? say('sameAnswer', asked) : say('differentAnswers', asked, rows.length);
  const source = isReal ? say('measuredOn', real) : say('expected', real);
  const table = createTableElement(`${rows.length > 0 ? title : asked} · ${real ? source : at}`, ['answer', 'askedBy']);
  table.rows[0]?.classList.add('unseen');
  table.append(...rows.map(answerRowView));

  const view = make('section');
  view.append(table, ...causes.map((cause) => causeView(cause, fixer)));
  if (unasked.length > 0) view.append(make('p', 'quiet', say('unasked', listSome(unasked, 10))));
  return view;
}

function answerRowView({ clients, result, finding, differs, isChanged }: AnswerRow): HTMLElement {
  const answer = make('th', finding.isGood ? 'good' : 'bad');
  answer.scope = 'row';
  const brief = finding.causes.find((cause) => cause.brief && !cause.isNote)?.brief;
  answer.append([...new Set([result, brief])].filter(Boolean).join(' · '));
  if (finding.targets.length > 0)
    answer.append(
      ' ',
      make(
        'code',
        '',
        listSome(
          finding.targets.map(({ address }) => address),
          1,
        ),
      ),
    );
  if (differs) answer.append(make('span', 'badge', say('differs')));
  if (isChanged) answer.append(make('span', 'badge new', say('changed')));
  answer.title = finalTargets(finding)
    .map(({ address, owner }) => `${address} ${owner}`)
    .join('\n');

  const askedBy = make('td');
  askedBy.append(truncatedList(clients, 4, (some) => some.map(clientView)));

  const row = make('tr', differs ? 'differs' : '');
  row.append(answer, askedBy);
  return row;
}

function clientView({ name, nodes }: Client): HTMLElement {
  const view = make('span', 'client', `${name} `);
  view.append(make('span', 'quiet', listSome(nodes, 3)));
  view.title = nodes.join(', ');
  return view;
}

const listSome = (names: readonly string[], most: number): string =>
  names.slice(0, most).join(', ') + (names.length > most ? ` (+${names.length - most})` : '');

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
