// Docker takes the lines of an `env_file` literally, and knows no `label_file`. The files stay as Compose needs them.
import { say } from '../formats/message';
import { folderOf, isAbsolute } from '../stack/compose/paths';
import { setPair } from '../stack/fixes/labels';
import { relativePath } from '../stack/project/disk';
import { readPairs } from '../stack/proxies/pairs';
import type { YamlValue } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import type { EnvFile } from './definitions';
import { evaluate, isEnvFile, readEnvFiles } from './definitions';
import type { Draft } from './draft';
import { findFreeName } from './draft';
import type { LiteralFile } from './literal-files';
import { locateEnvFile, translateEnvFiles } from './literal-files';

const nameOf = (draft: Draft, entry: YamlValue): string => draft.resolve(isMap(entry) ? entry.path : entry);

const word = /[a-z\d]+/gi;
/** Matches a path that can't be the default of a variable. */
const complexPath = /^~|[$}]/;

/** Replaces each env file with a variable, which `--run` sets for each deployment. `output` is the stack file's path. */
export async function convertEnvFiles(draft: Draft, output: string): Promise<void> {
  draft.changeItems('env_file', (entry, path) => {
    const file = toDefinition(entry);
    const words = file.env_file.match(word)?.filter((part) => part !== 'env') ?? [];
    draft.routine.add(path);
    return `\${${draft.define(['ENV_FILE', ...words].join('_'), file, undefined)}}`;
  });
  for (const file of draft.definitions.values()) if (isEnvFile(file)) await askForFile(draft, file);

  const place = { folder: draft.around.folder, env: draft.env, disk: { read: draft.readOriginal } };
  const translate = () => translateEnvFiles(draft.yaml.get(['services']), draft.definitions, place);
  for (const [variable, file] of await translate()) if (file.isAmbiguous) separateUsers(draft, variable, file);

  const files = await translate();
  const taken = new Set([...files.values()].flatMap(({ path, text }) => (text === undefined ? path : [])));
  for (const [variable, { path, text }] of files) {
    draft.env[variable] = text === undefined ? path : findFreeName(path, '.', (name) => taken.has(name));
    taken.add(draft.env[variable]);

    if (text === undefined) addDefault(draft, variable, path, output);
    else draft.literalFiles.set(draft.env[variable], text);
  }
}

function toDefinition(entry: YamlValue): EnvFile {
  const { path, required, format } = isMap(entry) ? entry : { path: entry, required: true, format: null };
  return {
    env_file: String(path ?? ''),
    ...(String(required) === 'false' && { required: false }),
    ...(format === 'raw' && { format }),
  };
}

async function askForFile(draft: Draft, file: EnvFile): Promise<void> {
  for (const name of evaluate(file.env_file, draft.env).unset) draft.unset.add(name);

  const { path } = locateEnvFile(file, draft.around.folder, draft.env);
  if (file.required === false || (await draft.around.disk.stat(path))) return;

  draft.awaitedFiles.add(path);
  draft.addStep(say('Create the file {0}.', draft.resolve(file.env_file)));
}

/** Gives each further service a variable of its own for the file. */
function separateUsers(draft: Draft, variable: string, { users }: LiteralFile): void {
  const definition = draft.definitions.get(variable) ?? '';

  for (const service of users.slice(1)) {
    const own = draft.defineAnother(`${variable}_${service}`, definition, undefined);
    const path = ['services', service, 'env_file'];
    draft.yaml.set(
      path,
      draft.yaml.items(path).map((entry) => (entry === `\${${variable}}` ? `\${${own}}` : entry)),
    );
  }
}

/** Without `--run`, as in `check` and `plan`, the stack then reads the owner's file. */
function addDefault(draft: Draft, variable: string, path: string, output: string): void {
  const definition = draft.definitions.get(variable);
  const way = relativePath(folderOf(output), path);
  if (!definition || !isEnvFile(definition) || [definition.env_file, way].some((one) => complexPath.test(one))) return;

  const fallback = isAbsolute(definition.env_file) ? path : way;
  draft.changeItems('env_file', (entry) => (entry === `\${${variable}}` ? `\${${variable}:-${fallback}}` : entry));
}

/** Throws if a file is missing or invalid. */
export async function copyLabelFiles(draft: Draft): Promise<void> {
  const { yaml } = draft;

  for (const path of draft.pathsOf('label_file')) {
    const files = yaml.items(path).map((entry) => nameOf(draft, entry));
    const labels = path.with(-1, 'labels');
    const own = readPairs(yaml.get(labels), labels).map(({ key }) => key);

    for (const [key, value] of Object.entries(await readEnvFiles(files, { ...draft.around, env: draft.env })))
      if (!own.includes(key)) setPair(yaml, labels, key, value.replaceAll('$', '$$$$'));
    yaml.remove(path);
    draft.routine.add(path);
  }
}
