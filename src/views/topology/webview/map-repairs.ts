/** The buttons that repair connections. The host searches for a repair only after the page has drawn its place. */

import { batched } from '../../batched';
import { make, say } from '../../webview/dom';
import type { FromPage, ShownRepair } from '../protocol';

/** The page asks after this many milliseconds without a new map, so that no search competes with typing. */
const askDelay = 500;

export class MapRepairs {
  /** The answers by the connections' IDs. `null` means that there is no repair. */
  readonly #answers = new Map<number, ShownRepair | null>();
  readonly #asked = new Set<number>();
  #unsent: number[] = [];
  readonly #sendSoon = batched(() => {
    // The host starts the first wish at once, and then takes the latest first.
    const [first, ...others] = this.#unsent.splice(0);
    for (const one of [first ?? [], others.reverse()].flat()) this.send({ kind: 'findRepair', id: one });
  }, askDelay);
  /** False if the host has no repairs, or if the map is old. */
  isOffering = false;

  constructor(private readonly send: (message: FromPage) => void) {}

  /** Forgets the repairs of the last map. */
  reset(isOffering: boolean): void {
    this.#sendSoon.cancel();
    this.isOffering = isOffering;
    this.#unsent = [];
    this.#answers.clear();
    this.#asked.clear();
    for (const place of document.querySelectorAll<HTMLElement>('[data-repair]')) this.#fill(place);
  }

  receive(id: number, repair: ShownRepair | undefined): void {
    if (!this.#asked.has(id)) return;

    this.#answers.set(id, repair ?? null);
    for (const place of document.querySelectorAll<HTMLElement>(`[data-repair="${id}"]`)) this.#fill(place);
  }

  has(id: number): boolean {
    return Boolean(this.#answers.get(id));
  }

  ask(id: number): void {
    if (!this.isOffering || this.#asked.has(id)) return;

    this.#asked.add(id);
    this.#unsent.push(id);
    this.#sendSoon();
  }

  /** Returns the element that shows a connection's repair as soon as the host has found it. */
  placeFor(id: number, isPrimary = true): HTMLElement {
    const place = make('div', isPrimary ? 'repair first' : 'repair');
    place.dataset.repair = String(id);
    this.ask(id);
    this.#fill(place);
    return place;
  }

  #fill(place: HTMLElement): void {
    const id = Number(place.dataset.repair);
    const repair = this.#answers.get(id);
    if (!repair) {
      const isSearching = repair === undefined && this.#asked.has(id);
      place.replaceChildren(...(isSearching ? [make('small', '', say('tryingRepair'))] : []));
      return;
    }

    const button = make('button', place.classList.contains('first') ? 'primary' : '', repair.title);
    button.type = 'button';
    button.title = repair.note;
    button.addEventListener('click', () => this.send({ kind: 'repair', id }));
    place.replaceChildren(button, make('small', '', repair.note));
  }
}
