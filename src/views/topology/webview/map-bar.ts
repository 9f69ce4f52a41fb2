/** The scopes, the note and the legend. The last two stand below the map, so that a new note moves no box. */

import type { ArrowStatus } from '../../../trials/connections/map/connection-map';
import { arrowStatuses, statusOf } from '../../../trials/connections/map/connection-map';
import { element, make, say } from '../../webview/dom';
import { drawSample, sampleWidth } from '../map/draw-map';
import type { MapModel } from '../map/map-model';
import { pictureSvg } from '../map/map-picture';
import type { Scope } from '../map/scope';
import { scopes } from '../map/scope';
import type { Pen } from '../picture/pen';
import type { Theme } from '../picture/theme';
import type { MapState } from '../protocol';
import { parseSvg } from './map-stage';

export class MapBar {
  readonly #note = element('map-note');
  readonly #buttons = new Map(arrowStatuses.map((status) => [status, make('button')]));
  readonly #scopes = new Map(scopes.map((scope) => [scope, make('button')]));
  readonly #run: (action: string) => void;
  #state: MapState = {};

  constructor(filter: (status: ArrowStatus) => void, run: (action: string) => void, choose: (scope: Scope) => void) {
    this.#run = run;

    for (const [scope, button] of this.#scopes) {
      button.dataset.scope = scope;
      button.addEventListener('click', () => choose(scope));
      element('map-scopes').append(button);
    }

    for (const [status, button] of this.#buttons) {
      button.dataset.status = status;
      button.hidden = true;
      button.addEventListener('click', () => filter(status));
      element('map-engine').before(button);
    }
  }

  showState(state: MapState): void {
    const { note = '', details = [], actions = [], isOld = false } = state;
    const keyOf = (one: MapState) => JSON.stringify([one.note, one.details, one.actions]);
    const isSame = keyOf(state) === keyOf(this.#state);
    this.#state = state;
    this.#note.classList.toggle('old', isOld);
    element('map-engine').textContent = state.engine ? say('engineVersion', state.engine) : '';
    if (isSame) return;

    const buttons = actions.map(({ id, title, disabled = false }) =>
      Object.assign(make('button', '', title), { disabled, onclick: () => this.#run(id) }),
    );
    this.#note.hidden = note === '' && actions.length === 0;
    if (details.length > 0) this.#note.replaceChildren(this.#folded(note, details, buttons));
    else this.#note.replaceChildren(make('span', '', note), ...buttons);

    // The editor's notifications would cover a button below the map.
    const place = element(actions.length > 0 ? 'map-offer' : 'map-bar');
    if (this.#note.parentElement !== place) place.append(this.#note);
  }

  #folded(note: string, details: readonly string[], buttons: readonly HTMLElement[]): HTMLElement {
    const summary = make('summary');
    summary.append(make('span', '', note), make('span', 'more', say('noteDetails')));

    const folded = make('details');
    folded.open = this.#note.querySelector('details')?.open ?? false;
    folded.append(summary, ...details.map((text) => make('p', '', text)), ...buttons);
    return folded;
  }

  showScopes({ scope: chosen, openStack = '' }: MapModel, offered: readonly Scope[]): void {
    const whole = document.body.classList.contains('map-only') ? 'wholeProject' : 'wholeSwarm';
    const titles = { stack: say('stackScope', openStack), problems: say('problems'), all: say(whole) };

    element('map-scopes').hidden = offered.length < 2;
    for (const [scope, button] of this.#scopes) {
      button.hidden = !offered.includes(scope);
      button.textContent = titles[scope];
      button.setAttribute('aria-pressed', String(scope === chosen));
    }
  }

  showLegend(model: MapModel, theme: Theme): void {
    const { status: chosen, scope } = model;
    const connections = scope === 'stack' ? model.connectionsOfOpenStack() : model.connections;

    for (const [status, button] of this.#buttons) {
      const count = connections.filter((connection) => statusOf(connection) === status).length;
      const draw = (pen: Pen) => drawSample(pen, theme, status, { x: 0, y: 7 });
      const sample = parseSvg(pictureSvg({ width: sampleWidth, height: 14, draw }, '', theme.font));
      sample.setAttribute('aria-hidden', 'true');

      button.hidden = count === 0 && status !== chosen;
      button.title = status === 'partly checked' ? `${say('partlyCheckedHover')}\n${say('legend')}` : say('legend');
      button.setAttribute('aria-pressed', String(status === chosen));
      button.replaceChildren(sample, `${say(status)} `, make('strong', '', String(count)));
    }
  }
}
