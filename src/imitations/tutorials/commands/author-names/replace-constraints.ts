import type { Process } from '../../../../simulation/unix';
import { sayGuess } from '../../notes';
import { isPlaceholder } from '../../pages/author-words';
import { findNode } from './find-node';
import type { NameState } from './name-state';

/** Returns the arguments of a service or stack command, with this swarm's nodes in its constraints and filters. */
export async function replaceNodeConstraints(state: NameState, process: Process): Promise<readonly string[]> {
  const { argv } = process;
  const { meanings } = state;
  const client = state.clientOf(process);
  const result = [...argv];
  for (const [at, given] of argv.entries()) {
    const [, key, word] = /^(?:--[a-z-]+=)?node(?:\.(hostname|id) ?[=!]= ?|=)(.+)$/.exec(given) ?? [];
    if (!word || !(isPlaceholder(word) || meanings.get(word)?.kind === 'node')) continue;
    if (!state.isTyped(process, word)) continue;
    const meant = meanings.get(word) ?? (await findNode(state, client, word, { verb: 'ps', argv: [], command: [] }));
    if (!meant || meant.own === word) continue;
    meanings.set(word, { ...meant, kind: 'node' });
    const own = key === 'hostname' ? (await client.nodes.inspect(meant.own)).Description.Hostname! : meant.own;
    sayGuess(process, `# ${word} is a node of the page's author: here it is ${own}\n`);
    result[at] = given.slice(0, -word.length) + own;
  }
  return result;
}
