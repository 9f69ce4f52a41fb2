// Makes texts that a pattern matches, so that a test can try every error text without a second list of them.

/** Matches one part of a pattern that is no group: a class, an escape or a character. */
const atom = /^(?:\[(?:\\.|[^\]])*\]|\\.|[^()|])/;
const quantifier = /^(?:[?*+]|\{(\d+)(?:,\d*)?\})\??/;
const groupStart = /^\((\?(?:[:=!]|<[=!]))?/;
const assertions = ['^', '$', '\\b'];
const characters = [...'x1 "\'-:.'];

/** Returns a text for each alternative of a pattern, also of those in its groups. */
export function sampleTexts({ source }: RegExp): string[] {
  let rest = source;

  function take(pattern: RegExp): RegExpExecArray | null {
    const match = pattern.exec(rest);
    rest = rest.slice(match?.[0].length ?? 0);
    return match;
  }

  function readAlternatives(): string[] {
    const texts = readSequence();
    return take(/^\|/) ? [...texts, ...readAlternatives()] : texts;
  }

  function readSequence(): string[] {
    let texts = [''];
    for (let part = readPart(); part; part = readPart()) {
      const [, least = 1] = take(quantifier) ?? [];
      const options = part.map((text) => text.repeat(Number(least)));
      const length = Math.max(texts.length, options.length);
      const heads = texts;
      texts = Array.from({ length }, (_, at) => `${heads[at % heads.length]}${options[at % options.length]}`);
    }
    return texts;
  }

  function readPart(): string[] | undefined {
    const group = take(groupStart);
    if (group) {
      const texts = readAlternatives();
      take(/^\)/);
      return group[1]?.endsWith('!') ? [''] : texts;
    }

    const [one] = take(atom) ?? [];
    if (one === undefined) return undefined;
    if (assertions.includes(one)) return [''];
    return [
      [...characters, one.at(-1) ?? ''].find((character) => one !== character && new RegExp(one).test(character)) ??
        one,
    ];
  }

  return readAlternatives();
}
