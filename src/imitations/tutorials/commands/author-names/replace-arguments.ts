import type { Process } from '../../../../simulation/unix';
import { sayGuess } from '../../notes';
import { containerID, helpOperand, isPlaceholder, swarmID, taskContainerPattern } from '../../pages/author-words';
import { typedVariable } from '../../pages/typed-lines';
import { isRemoval } from '../removals';
import { findContainer } from './find-container';
import { findNode, meansAnotherNode } from './find-node';
import { findNetwork, findVolume, secretOrConfigFinder } from './find-resource';
import { findService, findStack, findTask } from './find-service';
import type { Kind } from './kinds';
import type { NameState } from './name-state';
import type { PageWords } from './page-words';

/** Matches the docker flags that don't consume the next argument. */
const plainFlag =
  /^(?:-[dfiqt]+|--(?:detach|details|follow|force|init|interactive|all|no-[a-z-]+|pause|pretty|privileged|quiet|raw|read-only|rollback|timestamps|tty|verbose|with-registry-auth)|-.*=.*)$/s;
/** The words for each kind of object, in the languages that most tutorials are written in. */
const kindWords: readonly (readonly [Kind | 'task', string])[] = [
  ['container', 'cont[aeê][in]|容器|コンテナ|컨테이너|контейнер'],
  ['task', 'task|r[eé]plica|tarea|tarefa|tâche|任[务務]|タスク|태스크|задач'],
  ['service', 'servi[cçs]|dienst|服[务務]|サービス|서비스|сервис'],
  ['node', 'nod[eo]|n(?:oe|œ)ud|[节節][点點]|ノード|노드|нод|уз[ел]'],
  ['secret', 'secret'],
  ['config', 'config'],
];

const finders = {
  service: findService,
  node: findNode,
  container: findContainer,
  task: findTask,
  stack: findStack,
  network: findNetwork,
  volume: findVolume,
  secret: secretOrConfigFinder('secret'),
  config: secretOrConfigFinder('config'),
};

/** Guesses which kind of object an argument of `docker inspect` refers to, as that command accepts all kinds. */
function guessKind(page: PageWords, word: string, argv: readonly string[] = []): Kind | 'task' {
  if (swarmID.test(word) && argv.some((one) => /\.Status\.ContainerStatus|\.NodeID|\.NetworksAttachments/.test(one)))
    return 'task';
  if (isPlaceholder(word)) return kindWords.find(([, words]) => new RegExp(words, 'i').test(word))?.[0] ?? 'container';
  if (swarmID.test(word) && new RegExp(`docker node .*${word}`).test(page.text)) return 'node';
  const [name = '', second = ''] = (!containerID.test(word) && page.rowOf(word)) || [];
  if (/^(?:global|replicated)$/.test(second)) return 'service';
  return /^(?:Down|Ready)$/.test(second) ? 'node' : /\.(?:\d+|\w{25})$/.test(name) ? 'task' : 'container';
}

/**
 * Returns the name that replaces the author's ID in a remove command. It is never guessed, only read from the
 * tutorial's output.
 */
function removalTarget({ page }: NameState, process: Process, word: string, kind: Kind): string | undefined {
  const name =
    /^[0-9a-z]+$/.test(word) && !page.isGiven(word) ? page.rowOf(word)?.at(kind === 'container' ? -1 : 0) : undefined;
  if (name) sayGuess(process, `# The page lists ${word} as ${name}: here it is the ${kind} of that name\n`);
  else if (isPlaceholder(word))
    sayGuess(process, `# ${word} is a placeholder of the page: write the name of a ${kind} there\n`);
  return name;
}

/** A name, ID or placeholder in the argument at index `at`. `taken` holds the replacements of earlier arguments. */
interface Operand {
  readonly word: string;
  readonly kind: Kind | 'task';
  readonly at: number;
  readonly taken: readonly string[];
}

/** Finds, records and announces the replacement for an operand, unless its earlier replacement still applies. */
async function resolveOperand(state: NameState, process: Process, { word, kind, at, taken }: Operand): Promise<void> {
  const { argv, env } = process;
  const { meanings, page } = state;
  // Forget a placeholder's earlier replacement, as it may mean a different container or service each time.
  if (
    isPlaceholder(word) &&
    (kind !== 'node' ||
      meanings.get(word)?.kind !== kind ||
      (await meansAnotherNode(meanings.get(word)!.own, argv, state.clientOf(process))))
  )
    meanings.delete(word);
  if (meanings.has(word) || !(isPlaceholder(word) || (page.words.has(word) && !page.isGiven(word)))) return;
  const lines = env.get(typedVariable);
  const command = [...argv.slice(at + 1), ...(lines?.match(/^\s*[\w-]+/gm) ?? [])];
  const use = { verb: argv[2]!, argv, command, lines, taken };
  const found = await finders[kind](state, state.clientOf(process), word, use).catch(() => undefined);
  if (found) meanings.set(word, { ...found, kind });
  const place = found?.machine ? ` on ${found.machine}` : '';
  const what = isPlaceholder(word) ? 'placeholder of the page' : `${kind} of the page's author`;
  if (found && found.own !== word) sayGuess(process, `# ${word} is a ${what}: here it is ${found.own}${place}\n`);
  if (!found && isPlaceholder(word)) sayGuess(process, `# ${word} is a ${what}: write the name of a ${kind} there\n`);
}

/**
 * Returns a command's arguments with this swarm's objects instead of the author's. Also sets DOCKER_HOST if the
 * container is on another machine. `asked` is the kind of object that the command takes.
 */
export async function replaceArguments(state: NameState, process: Process, asked: Kind): Promise<Partial<Process>> {
  const { argv, env } = process;
  const { meanings, page } = state;
  const isOfPage = (word: string) => state.isTyped(process, word);
  // These commands take one object. The later arguments are the container's command, a port, a new name, or options
  // of ps.
  const takesOne = /^(?:container )?(?:commit|exec|port|rename|top) /.test(argv.slice(1).join(' '));
  const result = [...argv];
  let machine: string | undefined;
  for (let at = argv[1] === asked ? 3 : 2; at < argv.length; at++) {
    const given = argv[at]!;
    if (given.startsWith('-')) {
      if (!plainFlag.test(given)) at++;
      const isOfNetwork = given === '--network-add' && isPlaceholder(argv[at] ?? '') && isOfPage(argv[at]!);
      const found =
        isOfNetwork && (await findNetwork(state, state.clientOf(process), argv[at]!).catch(() => undefined));
      if (!found) continue;
      sayGuess(process, `# ${argv[at]} is a placeholder of the page: here it is ${found.own}\n`);
      result[at] = found.own;
      continue;
    }
    if (argv.slice(1, 3).includes('cp') && !given.includes(':')) continue;
    const ofStack = asked === 'service' ? /^<[^>]*>(?=_\w)/.exec(given)?.[0] : undefined;
    const word = ofStack ?? taskContainerPattern.exec(given)?.[1] ?? given.split(/[=:]/)[0]!;
    if (helpOperand.test(word) && page.isGiven(word)) break;
    if (!isOfPage(word)) {
      if (takesOne) break;
      continue;
    }
    if (isRemoval(argv)) {
      result[at] = removalTarget(state, process, word, asked) ?? given;
      continue;
    }
    const takesTasks =
      argv[1] === 'inspect' || (asked === 'service' && argv[2] === 'logs' && guessKind(page, word) === 'task');
    const kind = ofStack
      ? 'stack'
      : taskContainerPattern.test(given)
        ? 'service'
        : takesTasks
          ? guessKind(page, word, argv)
          : asked;
    const taken = result.filter((one, index) => one !== argv[index]);
    await resolveOperand(state, process, { word, kind, at, taken });
    result[at] = given.replace(word, () => meanings.get(word)?.own ?? word);
    machine ??= meanings.get(word)?.machine;
    if (takesOne) break;
  }
  return { argv: result, ...(machine && { env: new Map(env).set('DOCKER_HOST', `tcp://${machine}:2375`) }) };
}
