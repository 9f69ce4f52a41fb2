// Shows what we guess that the user means. A guess is deployed only once the user has written it into the project file.
import path from 'node:path';
import { listDockerContexts } from '../../client/node/docker-contexts';
import type { Unstated } from '../../deploy/request';
import { quoteIfNeeded } from '../../formats/words';
import { YamlEditor } from '../../stack/fixes/yaml/editor';
import { relativePath, repositoryOf, staysInRepository } from '../../stack/project/disk';
import { nameFromPath } from '../../stack/project/names';
import { nearestProjectFile } from '../../stack/project/nearest-file';
import type { OpenedStack } from '../../stack/project/open';
import { isUnsure } from '../../stack/project/open';
import { projectOfFolder } from '../../stack/project/project';
import { mainSwarm, projectFileNames, projectVersion } from '../../stack/project/types';
import { SourceDocument } from '../../stack/yaml/source';
import { ask } from '../ask';
import { openForTrial, readStatedSwarm } from '../open';
import { projectDisk, shownPath } from '../project';
import { writeAtomically } from '../write-atomically';
import type { Values } from './run';
import { canAsk, swarmOption, tell } from './run';

type Guess = OpenedStack & { readonly name: string };

/** Returns once the project file states the guess. Otherwise it throws, with the commands that would state it. */
export async function offerGuess({ missing, message }: Unstated, values: Values, paths: readonly string[]) {
  const context = missing === 'swarm' ? await guessContext() : values.context;
  const opened = await openForTrial(values, paths);
  const sure = opened.stacks.filter((stack) => !isUnsure(stack)).map(withName);
  const ofSwarm = sure.filter(({ swarm }) => swarm !== undefined && swarm === context);
  const stacks = ofSwarm.length > 0 ? ofSwarm : sure.filter(({ swarm, isNamed }) => swarm === undefined || isNamed);

  const swarm = missing === 'swarm' ? `--context ${quoteIfNeeded(context ?? 'NAME')}` : swarmOption(values);
  const commands = stacks.map((stack) => `  ${writeCommand(stack, swarm, values, opened.shownPath)}`);
  const advice = commands.length > 0 ? 'If this guess is right, run it with your other options:' : '';
  const refusal = new Error(
    [`${message}. ${advice || 'Name the files with -c, and the stack with --stack'}`, ...commands].join('\n'),
  );

  const [first] = stacks;
  if (!first || !canAsk(values) || (missing === 'swarm' && context === undefined)) throw refusal;

  const file = await openProjectFile(first);
  const chosen = (await readStatedSwarm(values, paths))?.name ?? mainSwarm;
  const placed = stacks.map((stack) => (chosen === mainSwarm ? stack : { ...stack, swarm: chosen }));
  const isWritable = missing === 'swarm' ? stateContext(file, first, context) : await stateStacks(file, placed);
  if (!isWritable) throw refusal;

  const text = file.yaml.text();
  tell(`Swarmscope deploys only what you have stated, and ${message}. This is its guess:`, '');
  tell(
    ...text
      .trimEnd()
      .split('\n')
      .map((line) => `  ${line}`),
    '',
  );
  if (!(await ask(`Write that into ${shownPath(file.path)}?`))) throw refusal;
  await writeAtomically(file.path, text);
}

const withName = (stack: OpenedStack): Guess => ({ ...stack, name: stack.name ?? nameFromPath(stack.files[0]) });

async function guessContext(): Promise<string | undefined> {
  const contexts = await listDockerContexts().catch(() => []);
  return contexts.find(({ name, current }) => current && name !== 'default')?.name;
}

function writeCommand({ name, files }: Guess, swarm: string, values: Values, shown: (file: string) => string): string {
  const words = [
    ...(values.yes ? ['--yes'] : []),
    ...(values.variables === undefined ? [] : ['--variables', values.variables]),
    ...files.flatMap((file) => ['-c', shown(file)]),
    name,
  ];
  return `swarmscope deploy ${swarm} ${words.map(quoteIfNeeded).join(' ')}`;
}

async function openProjectFile({ files: [first] }: Guess) {
  const folder = path.dirname(first);
  const nearest = await nearestProjectFile(folder, projectDisk);
  const root = nearest?.root ?? (await repositoryOf(folder, projectDisk)) ?? process.cwd();
  const document = nearest?.file.document ?? new SourceDocument(`version: ${projectVersion}\n`);

  return { root, path: nearest?.file.path ?? path.join(root, projectFileNames[0]), yaml: new YamlEditor(document) };
}

type EditedFile = Awaited<ReturnType<typeof openProjectFile>>;

function stateContext({ yaml }: EditedFile, { swarm = mainSwarm }: Guess, context: string | undefined): boolean {
  yaml.set(['swarms', swarm, 'context'], context);
  return true;
}

/** A project file that lists stacks ends the search, so the first list also gets the repository's other stacks. */
async function stateStacks({ root, path: file, yaml }: EditedFile, stacks: readonly Guess[]): Promise<boolean> {
  for (const one of stacks.flatMap(({ files }) => files))
    if (!(await projectDisk.stat(one)) || !(await staysInRepository(root, one, projectDisk))) return false;

  const home = path.dirname(file);
  const found = yaml.get(['stacks']) ? [] : (await projectOfFolder(home, projectDisk)).stacks;
  const others = found.filter(
    (other) => !isUnsure(other) && !stacks.some(({ files }) => files.at(-1) === other.files.at(-1)),
  );

  const keys = new Set<string>();
  for (const { name, files, swarm } of [...stacks, ...others]) {
    const key = keys.has(name) ? `${name}-${swarm}` : name;
    const entry = yaml.get(['stacks', key]);
    if (typeof entry === 'string' || Array.isArray(entry) || yaml.get(['stacks', key, 'files'])) continue;

    keys.add(key);
    if (key !== name) yaml.set(['stacks', key, 'name'], name);
    yaml.set(
      ['stacks', key, 'files'],
      files.map((one) => relativePath(home, one)),
    );
    if (swarm !== undefined) yaml.set(['stacks', key, 'swarm'], swarm);
  }
  return keys.size > 0;
}
