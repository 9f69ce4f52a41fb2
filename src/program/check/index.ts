// The commands that need neither a swarm nor the simulation, built as one bundle.
import { initProject } from '../init';
import { printHelp } from '../options/help';
import { readCommandLine } from '../options/read';

export { check } from './command';

export async function init(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('init', args);
  return values.help ? printHelp('init') : initProject(positionals);
}
