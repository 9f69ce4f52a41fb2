export function htmlText(text: string): string {
  return text.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`);
}

export const section = (title: string, count: number, body: string): string =>
  count === 0 ? '' : `<section><h2>${htmlText(title)}</h2>${body}</section>`;
export const htmlList = (items: readonly string[]): string =>
  `<ul>${items.map((item) => `<li>${item}</li>`).join('')}</ul>`;
