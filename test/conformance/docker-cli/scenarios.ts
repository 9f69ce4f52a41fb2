import fs from 'node:fs';
import path from 'node:path';
import { splitWords } from '../../../src/stack';

/** A docker command line from a scenario file, with its parsed arguments and stdin. */
export interface Typed {
  readonly line: string;
  readonly args: readonly string[];
  readonly stdin: string;
  /** True if the command blocks, so virtual time must pass until it ends. */
  readonly waits: boolean;
}

/** One line of a scenario: a command, or a number of seconds to let pass. */
export type Step = Typed | { readonly seconds: number };

export interface Scenario {
  readonly name: string;
  /** True if the swarm's clock runs by itself, which blocking commands need. */
  readonly running: boolean;
  readonly steps: readonly Step[];
}

const folder = 'test/conformance/docker-cli/commands';

/**
 * Reads the scenario files in `commands`. Each line is a command, with `<<< text` for its stdin and a leading `~` if it
 * blocks. `> 5` lets five seconds pass. A first line `running` makes the clock run by itself.
 */
export function readScenarios(): Scenario[] {
  return fs.readdirSync(folder).map((file) => {
    const lines = fs.readFileSync(path.join(folder, file), 'utf8').split('\n');
    const steps = lines.filter((line) => line !== '' && line !== 'running' && !line.startsWith('#')).map(stepOf);
    return { name: path.parse(file).name, running: lines[0] === 'running', steps };
  });
}

function stepOf(line: string): Step {
  if (line.startsWith('> ')) return { seconds: Number(line.slice(2)) };
  const [command = '', input] = line.replace(/^~ /, '').split(' <<< ');
  const stdin = input === undefined ? '' : `${input}\n`;
  return { line, args: splitWords(command).slice(1), stdin, waits: line.startsWith('~ ') };
}
