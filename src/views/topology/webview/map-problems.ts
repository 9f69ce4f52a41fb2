/** The list of problems beside the map. A row selects the arrows of its cause, and then shows the fix. */

import { serviceBoxID } from '../../../trials/connections/map/connection-map';
import { element, make, say } from '../../webview/dom';
import type { FoldedMap } from '../map/fold';
import { endsOf } from '../map/fold';
import { troubleIn } from '../map/scope';
import type { MapProblem, ShownConnection } from '../protocol';

export interface ProblemRow extends MapProblem {
  readonly key: string;
  /** The problem's arrows and boxes. The first one has its details. */
  readonly ids: readonly string[];
  /** The ID of the connection whose repair the row offers. */
  readonly repairable: number | undefined;
}

export interface ProblemListOptions {
  readonly choose: (row: ProblemRow | undefined) => void;
  readonly showDetails: (id: string) => void;
  readonly showAll: () => void;
  readonly openLine: (line: number) => void;
  readonly repairPlace: (id: number) => HTMLElement;
}

const mostRows = 50;
/** A list with at most this many rows shows all their fixes at once. */
const mostOpenRows = 4;
/** The first rows offer their repairs unasked. Another row does when it is chosen. */
const mostRepairRows = 5;

/** Returns true for a connection that doesn't surely fail, but looks like a slip, such as a misspelt name. */
export const isSuspect = ({ result, mayBeRepaired }: ShownConnection): boolean =>
  result !== 'fails' && mayBeRepaired === true;

/** Finds the problems on a map. A sick service that no problem names is one too. */
export function problemRows(problems: readonly MapProblem[], map: FoldedMap<ShownConnection>): ProblemRow[] {
  const trouble = troubleIn(map);
  const broken = map.arrows.filter(({ id, connections }) => trouble.has(id) || connections.some(isSuspect));
  const explained = new Set(problems.flatMap(({ services, connections }) => (connections.length > 0 ? [] : services)));
  const sick = map.boxes.flatMap(({ name, state }): MapProblem | [] => {
    if (!state?.sickness || explained.has(name)) return [];

    return { title: say('sickService', name), cause: state.sickness, services: [name], connections: [] };
  });

  return [...problems, ...sick].slice(0, mostRows).map((problem) => {
    const own = new Set(problem.connections);
    const arrows = broken.filter(({ connections }) => connections.some(({ id }) => own.has(id)));
    const ids = [...arrows.map(({ id }) => id), ...problem.services.map(serviceBoxID), ...endsOf(arrows)];
    const repairable = arrows
      .flatMap(({ connections }) => connections)
      .find((one) => own.has(one.id) && one.mayBeRepaired);
    return { ...problem, key: `${problem.title} ${ids[0]}`, ids, repairable: repairable?.id };
  });
}

export class ProblemList {
  readonly #section = element('map-problems');
  readonly #options: ProblemListOptions;
  /** The displayed content as JSON. The list is rebuilt only on a change, to keep its focus. */
  #shown = '';

  constructor(options: ProblemListOptions) {
    this.#options = options;
    this.#section.lastElementChild?.addEventListener('click', () => options.showAll());
    this.#section.addEventListener('keydown', ({ key }) => {
      if (key === 'Escape') options.choose(undefined);
    });
  }

  /** Makes the next `show` draw the rows anew. */
  forget(): void {
    this.#shown = '';
  }

  /** `elsewhere` counts the problems outside the displayed part of the map. */
  show(rows: readonly ProblemRow[], elsewhere: number, chosen: string | undefined): void {
    this.#section.hidden = rows.length + elsewhere === 0;
    this.#section.classList.toggle('brief', rows.length === 0);
    const content = JSON.stringify([rows, elsewhere, chosen]);
    if (content === this.#shown) return;

    this.#shown = content;
    element('map-problems-title').textContent = say('problemCounts', rows.length);
    Object.assign(this.#section.lastElementChild ?? {}, {
      hidden: elsewhere === 0,
      textContent: say('moreProblems', elsewhere),
    });

    const focused = document.hasFocus() ? (document.activeElement as HTMLElement).dataset.problem : undefined;
    this.#section
      .querySelector('ul')
      ?.replaceChildren(
        ...rows.map((row, index) =>
          this.#itemOf(row, row.key === chosen, rows.length <= mostOpenRows, index < mostRepairRows),
        ),
      );
    for (const button of this.#section.querySelectorAll<HTMLElement>('.problem'))
      if (button.dataset.problem === focused) button.focus({ preventScroll: true });
  }

  #itemOf(row: ProblemRow, isChosen: boolean, isOpen: boolean, isEarly: boolean): HTMLElement {
    const { key, title, cause, fix, ids, repairable } = row;
    const button = make('button', 'problem');
    button.dataset.problem = key;
    button.setAttribute('aria-pressed', String(isChosen));
    button.addEventListener('click', () => this.#options.choose(isChosen ? undefined : row));
    button.append(make('strong', '', title), make('span', 'why', cause));

    const item = make('li');
    item.append(button);
    if (repairable !== undefined && (isChosen || isEarly)) item.append(this.#options.repairPlace(repairable));
    if (!isChosen && !isOpen) return item;

    item.className = 'open';
    if (fix) item.append(make('p', '', fix));

    const { line } = row;
    if (line) {
      const link = item.appendChild(make('button', 'link', line.text));
      link.addEventListener('click', () => this.#options.openLine(line.id));
    }

    const [first] = ids;
    if (first !== undefined) {
      const link = item.appendChild(make('button', 'link', say('showDetails')));
      link.addEventListener('click', () => this.#options.showDetails(first));
    }
    return item;
  }
}
