/**
 * The buttons that cover the labels "+2" and "3 more networks" and expand the diagram, and the button that collapses
 * it.
 */

import { element, make, say } from '../../webview/dom';
import type { Arrangement, Pill } from '../picture/arrangement';

export class ExpandButtons {
  readonly #host = make('div');
  readonly #toggle: () => void;
  #drawn = '';

  constructor(toggle: () => void) {
    this.#toggle = toggle;
    element('ground').append(this.#host);
    // Stop the event, so that the diagram under the button doesn't treat the click as a selection.
    for (const name of ['pointerdown', 'pointerup'])
      this.#host.addEventListener(name, (event) => event.stopPropagation());
  }

  /** Hides the buttons, which would cover the numbers of a traced path. */
  set hidden(hidden: boolean) {
    this.#host.hidden = hidden;
  }

  show({ ports, morePorts, rails, moreRails, foot }: Arrangement, isUnfolded: boolean): void {
    const behind = (pills: readonly Pill[], more: number) =>
      more === 0
        ? []
        : pills.slice(-1).map(({ x, y, width }) => ({ x: x + width + 4, y: y + 2, text: say('more', more) }));
    const places = [...behind(ports, morePorts), ...rails.flatMap(({ pills, more }) => behind(pills, more))];
    if (foot) places.push({ ...foot, text: isUnfolded ? say('showLess') : say('moreNetworks', moreRails) });
    const drawn = JSON.stringify(places);
    if (drawn === this.#drawn) return;
    this.#drawn = drawn;
    const hadFocus = this.#host.contains(document.activeElement);
    const buttons = places.map(({ x, y, text }) => {
      const button = make('button', 'fold', text);
      button.type = 'button';
      if (!isUnfolded) button.title = say('showAll');
      button.setAttribute('aria-expanded', String(isUnfolded));
      Object.assign(button.style, { left: `${x}px`, top: `${y}px` });
      button.addEventListener('click', this.#toggle);
      return button;
    });
    this.#host.replaceChildren(...buttons);
    if (hadFocus) buttons[0]?.focus({ preventScroll: true });
  }
}
