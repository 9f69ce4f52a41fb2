// Keeps the contents of private files out of a result, whichever of its fields would quote them.
import { isRecord } from '../collections';
import { hiddenValue } from '.';

/** A simulated container's output, and the sentence that quotes it. */
export interface QuotedOutput {
  readonly output: string;
  readonly sentence: string;
  /** The same sentence without the output. */
  readonly without: string;
}

export interface PrivateSources {
  readonly texts: readonly string[];
  /** A container may print a private file in any encoding, so no output is shown. */
  readonly outputs: readonly QuotedOutput[];
  /** Texts that the reader may see anyway. Their words aren't hidden. */
  readonly open: readonly string[];
}

const wordPattern = /[\p{L}\p{N}]{3,}/gu;
const wordsIn = (texts: readonly string[]): string[] => texts.flatMap((text) => text.match(wordPattern) ?? []);

/** A word that our own sentences might have too. */
const ordinaryWord = /^[A-Z]?[a-z]{2,15}$/;
const portNumber = /^\d{1,5}$/;
/** The words that Docker itself puts into names and addresses. */
const dockerWords = ['swarm', 'default', 'ingress', 'latest', 'tasks', 'localhost', 'http', 'https', 'hidden'];

/** These fields hold our own codes and states, or paths that the user wrote. */
const fixedKeys = /^(?:kind|codes?|result|before|level|change|severity|state|storage|status|source|nextStep|file)$/;
/** These fields hold our sentences, in which an ordinary word is hidden only if the result also has it as a value. */
const sentenceKeys =
  /^(?:message|text|fix|cause|causeKey|title|summary|reason|evidence|remedies|doubts|assumed|line|leftOut|\w+Notes)$/;

const hiddenRun = /\(hidden\)(?:[ _.-]*\(hidden\))+/g;

/** Copies a result. Maps and instances of classes stay as they are. */
export function withoutPrivateTexts<Result>(result: Result, { texts, outputs, open }: PrivateSources): Result {
  const allowed = new Set([...wordsIn(open), ...dockerWords].map((word) => word.toLowerCase()));
  const printed = wordsIn(outputs.map(({ output }) => output)).filter((word) => !ordinaryWord.test(word));
  const secret = new Set([...wordsIn(texts), ...printed].map((word) => word.toLowerCase()));
  const isSecret = (word: string) =>
    secret.has(word.toLowerCase()) && !allowed.has(word.toLowerCase()) && !portNumber.test(word);

  const sentences = new Map(outputs.map(({ sentence, without }) => [sentence, without]));
  const withoutOutputs = (text: string) =>
    sentences.get(text) ??
    outputs.reduce((rest, { sentence, without }) => rest.replaceAll(sentence, () => without), text);

  const inValues = new Set<string>();
  mapTexts(result, (text, key) => {
    if (!sentenceKeys.test(key))
      for (const word of wordsIn([withoutOutputs(text)])) if (isSecret(word)) inValues.add(word);
    return text;
  });

  const isHidden = (word: string) => isSecret(word) && (inValues.has(word) || !ordinaryWord.test(word));
  return mapTexts(result, (text) =>
    withoutOutputs(text)
      .replace(wordPattern, (word) => (isHidden(word) ? hiddenValue : word))
      .replace(hiddenRun, hiddenValue),
  );
}

function mapTexts<Data>(data: Data, map: (text: string, key: string) => string, key = ''): Data {
  if (typeof data === 'string') return (fixedKeys.test(key) ? data : map(data, key)) as Data;
  if (Array.isArray(data)) return data.map((item) => mapTexts(item, map, key)) as Data;
  if (!isRecord(data) || Object.getPrototypeOf(data) !== Object.prototype) return data;

  return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, mapTexts(value, map, name)])) as Data;
}
