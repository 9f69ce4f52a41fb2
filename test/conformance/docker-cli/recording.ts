import fs from 'node:fs';
import type { Exchange } from './tape';

export interface Outcome {
  readonly exit: number;
  readonly out: string;
  readonly err: string;
}

/** The real docker CLI's output, and the engine's responses to our CLI. */
export interface Recording {
  /** The time of the recording, in milliseconds since the epoch. Printed ages are relative to it. */
  readonly now: number;
  readonly outcomes: Readonly<Record<string, readonly (Outcome & { readonly tape: readonly Exchange[] })[]>>;
}

/**
 * A line of the recording file: the time, an engine response, or a command's outcome with the indexes of its responses.
 */
type Line =
  | { readonly now: number }
  | { readonly answer: Exchange }
  | (Outcome & { readonly scenario: string; readonly tape: readonly number[] });

const file = 'test/conformance/docker-cli/recorded.jsonl';

export function readRecording(): Recording {
  let now = 0;
  const answers: Exchange[] = [];
  const outcomes: Record<string, (Outcome & { readonly tape: readonly Exchange[] })[]> = {};
  for (const text of fs.readFileSync(file, 'utf8').trim().split('\n')) {
    const line = JSON.parse(text) as Line;
    if ('now' in line) now = line.now;
    else if ('answer' in line) answers.push(line.answer);
    else {
      const { scenario, tape, ...outcome } = line;
      outcomes[scenario] ??= [];
      outcomes[scenario].push({ ...outcome, tape: tape.map((place) => answers[place]!) });
    }
  }
  return { now, outcomes };
}

export function writeRecording({ now, outcomes }: Recording): void {
  const places = new Map<string, number>();
  const placeOf = (answer: Exchange) => {
    const text = JSON.stringify({ answer });
    if (!places.has(text)) places.set(text, places.size);
    return places.get(text)!;
  };
  const commands = Object.entries(outcomes).flatMap(([scenario, all]) =>
    all.map(({ tape, ...outcome }) => JSON.stringify({ scenario, ...outcome, tape: tape.map(placeOf) })),
  );
  fs.writeFileSync(file, `${[JSON.stringify({ now }), ...places.keys(), ...commands].join('\n')}\n`);
}
