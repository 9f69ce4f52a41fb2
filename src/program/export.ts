import { readFileSync, statSync } from 'node:fs';
import { attempt } from '../api/errors';
import { escapeCiCommands } from '../formats/one-line';
import { quoteIfNeeded } from '../formats/words';
import { stackLabel } from '../stack';
import type { ClusterView } from '../stack/checks';
import type { ExportedFile } from '../stack/export/export-stack';
import { exportFile } from '../stack/export/export-stack';
import { formatVariables } from '../stack/export/variables-file';
import { readCluster } from '../stack/snapshot/read-swarm';
import { clusterOf } from './chosen-cluster';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { withSwarm } from './real-swarm';
import { catchFailure, printError } from './usage';
import { createAtomically, writeAtomically } from './write-atomically';

export async function exportCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('export', args);
  if (values.help) return printHelp('export');

  const { output } = values;
  return catchFailure(async () => {
    const cluster = (await clusterOf(values)) ?? (await withSwarm({}, readCluster));
    const stack = chosenStack(cluster, positionals);
    const { text, lost, variables } = exportFile(cluster, stack, values['show-values'] ? (view) => view : undefined);

    const saved = await saveVariables(variables, output);
    if (output === undefined || output === '-') process.stdout.write(text);
    else await writeAtomically(output, text, 0o600);

    for (const { service, member } of lost)
      printError(escapeCiCommands(`${service}: a stack file can't express ${member}`));
    for (const notice of describeVariables(variables, saved)) printError(escapeCiCommands(notice));
    return 0;
  });
}

type Variables = ExportedFile['variables'];

/**
 * Writes the known values beside a stack file, and returns the name of their file. A pipe or a device gets none. The
 * user hasn't named that file, so it throws if the file exists with other contents.
 */
async function saveVariables(variables: Variables, output = '-'): Promise<string | undefined> {
  const text = formatVariables(variables);
  if (text === '' || output === '-' || statSync(output, { throwIfNoEntry: false })?.isFile() === false)
    return undefined;

  const file = `${output}.env`;
  if ((await createAtomically(file, text, 0o600)) || attempt(() => readFileSync(file, 'utf8')) === text) return file;

  throw new Error(`${file} exists with other values, so nothing was written. Remove it, or give -o another name`);
}

function describeVariables(variables: Variables, saved: string | undefined): string[] {
  const unset = [...variables].filter(([, value]) => saved === undefined || value === undefined);
  const canSave = unset.some(([, value]) => value !== undefined);

  const notices = [];
  if (saved !== undefined)
    notices.push(
      `${saved} has the values that may be private, so keep it out of Git. Deploy with --variables ${quoteIfNeeded(saved)}`,
    );
  if (unset.length > 0)
    notices.push(
      `values that may be private are variables in the file. Set ${unset.map(([name]) => name).join(', ')} before you deploy it${canSave ? ', or export it with -o FILE, which saves them too' : ''}`,
    );
  return notices;
}

/**
 * Picks the stack to export; '' means the services without a stack. Throws if there is no match or the choice is
 * ambiguous.
 */
function chosenStack({ services = [] }: ClusterView, [wanted, ...more]: readonly string[]): string {
  if (more.length > 0) throw new Error('give one stack');
  const stacks = [...new Set(services.map(({ Spec }) => Spec.Labels?.[stackLabel] ?? ''))].sort();
  const named = stacks.filter((name) => name !== '');
  const there = named.length > 0 ? `The swarm has ${named.join(', ')}` : 'The swarm has no stacks';
  if (wanted !== undefined) {
    if (named.includes(wanted)) return wanted;
    throw new Error(`stack ${wanted} not found. ${there}`);
  }
  if (stacks.length === 0) throw new Error('the swarm has no services');
  if (named.length > 1) throw new Error(`name the stack to export. ${there}`);
  return named[0] ?? '';
}
