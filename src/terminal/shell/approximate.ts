import { uncheckedIn } from '../../simulation/runtime/unchecked';
import type { Process } from '../../simulation/unix';
import type { ShellMachine } from './machine';

/**
 * Returns a note that results are approximate, if one of our interpreters has run a user's program in this shell or its
 * swarm.
 */
export async function approximateRemark(machine: ShellMachine, { sim }: Process): Promise<string | undefined> {
  const ask = async () =>
    machine.isReal?.() ? [] : [...(await machine.engine(undefined, undefined, { present: true }).lab.unchecked())];
  const all = [...uncheckedIn(sim), ...(await ask().catch(() => []))];
  const languages = new Set(all.filter(({ kind }) => kind === 'language').map(({ subject }) => subject));
  if (languages.size === 0) return undefined;
  return `The simulation runs programs in ${[...languages].join(', ')} in its own interpreter, so their results are approximate`;
}
