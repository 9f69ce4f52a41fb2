/** DOM helpers for webviews. They insert text only as text, never as markup. */

export function element<T extends Element = HTMLElement>(id: string): T {
  const found = document.getElementById(id);
  if (!found) throw new Error(`no element ${id}`);
  return found as Element as T;
}

export function make<K extends keyof HTMLElementTagNameMap>(
  tag: K,
  className = '',
  text = '',
): HTMLElementTagNameMap[K] {
  const made = document.createElement(tag);
  if (className) made.className = className;
  if (text) made.textContent = text;
  return made;
}

let strings: Readonly<Record<string, string>> = {};

/** Returns a translated text by name, with its placeholders filled in. */
export function say(name: string, ...values: (string | number)[]): string {
  const text = strings[name] ?? name;
  return text.replace(/\{(\d)\}/g, (whole, index: string) => {
    const value = values[Number(index)];
    return value === undefined ? whole : value.toLocaleString();
  });
}

/** Stores the translated texts, and fills in all elements with `data-text`, `data-label` or `data-hint`. */
export function applyStrings(texts: Readonly<Record<string, string>>): void {
  strings = texts;
  for (const labelled of document.querySelectorAll<HTMLElement>('[data-text]'))
    labelled.textContent = say(labelled.dataset.text ?? '');
  for (const labelled of document.querySelectorAll<HTMLElement>('[data-label]')) {
    const label = say(labelled.dataset.label ?? '');
    labelled.setAttribute('aria-label', label);
    if (labelled.tagName === 'BUTTON') labelled.title = label;
  }
  for (const input of document.querySelectorAll<HTMLInputElement>('[data-hint]'))
    input.placeholder = say(input.dataset.hint ?? '');
}

/** Shows the badge of a real swarm, or hides it if `name` is empty. */
export function showReal(name: string): void {
  const place = element('real');
  place.hidden = name === '';
  place.textContent = name === '' ? '' : say('real', name);
  place.title = place.textContent;
}

/**
 * Shows a banner with an outage's cause and the data's age, and removes the page's green status colours. An empty text
 * removes the banner.
 */
export function showOutage(text: string, button?: { readonly title: string; run(): void }): void {
  document.body.classList.toggle('outage', text !== '');
  const banner = document.getElementById('outage') ?? Object.assign(make('section'), { id: 'outage' });
  if (text === '') {
    banner.remove();
    return;
  }
  if (!banner.isConnected) {
    banner.append(make('span'));
    if (button) banner.appendChild(make('button', 'primary', button.title)).onclick = button.run;
    document.body.prepend(banner);
  }
  banner.firstChild!.textContent = text;
  banner.setAttribute('aria-label', text);
}
