import type { Process } from '../../../../simulation/unix';
import { sayGuess } from '../../notes';
import type { NameState } from './name-state';

/**
 * Replaces the author's network namespace file in an argument with this swarm's. Uses the network that the tutorial's
 * output lists for that ID, or else the only file of that kind among the machine's `files`.
 */
export async function replaceNamespace(
  state: NameState,
  process: Process,
  word: string,
  files: readonly string[],
): Promise<string> {
  const [, file = '', kind = '', id = ''] = /\/netns\/((\d-|lb_)([0-9a-z]{9,10}))$/.exec(word) ?? [];
  if (!file) return word;
  const { networks } = await state.managerFor(state.engine(undefined));
  const name = state.page.rowOf(id)?.[0];
  const alike = files.filter((one) => one.replace(/^\d/, '1').startsWith(kind.replace(/^\d/, '1')));
  const isAuthors = state.isTyped(process, file) && !(await networks.list()).some(({ Id }) => Id.startsWith(id));
  const only = isAuthors && alike.length === 1 && state.isFree(alike[0]!) ? alike[0]! : file;
  const own =
    name === undefined
      ? (state.meanings.get(file)?.own ?? only)
      : kind + (await networks.inspect(name)).Id.slice(0, id.length);
  if (own === file) return word;
  state.meanings.set(file, { own });
  sayGuess(process, `# ${file} is a namespace of the page's author: here it is ${own}\n`);
  return word.replace(file, own);
}
