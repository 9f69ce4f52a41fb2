import { stringifyApiJson } from '../api/exact-integers';
import { escapeJson } from '../formats/one-line';
import { readSnapshot } from '../stack/snapshot/read-swarm';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { withSwarm } from './real-swarm';
import { catchFailure } from './usage';
import { writeAtomically } from './write-atomically';

export async function snapshot(args: readonly string[]): Promise<number> {
  const { values } = readCommandLine('snapshot', args);
  if (values.help) return printHelp('snapshot');

  const { output, context, host } = values;
  return catchFailure(async () => {
    const found = await withSwarm({ context, host }, (client) => readSnapshot(client, values['show-values']));
    const text = `${escapeJson(stringifyApiJson(found, 1))}\n`;
    if (output === undefined || output === '-') process.stdout.write(text);
    else await writeAtomically(output, text, 0o600);
    return 0;
  });
}
