// Works out the variables that a converted stack needs, for a program that Swarmscope starts or for a shell.
import { quoteForAnyShell } from '../formats/words';
import { mergeFiles } from '../stack/compose-files/merge';
import type { YamlMap } from '../stack/yaml/values';
import type { Place, Variables } from './definitions';
import { computeValue, definitionsKey, isEnvFile, readDefinitions, readEnvFiles } from './definitions';
import { translateEnvFiles } from './literal-files';
import { canExport, canPass } from './reserved-names';
import { listVariables } from './uses';

/** Lists the variables that `--exports` has set. Unlike the user's own, they don't win over an edited file. */
const loadedKey = 'SWARMSCOPE_LOADED';

/** Returns the shell's variables without those that an earlier `--exports` has set. */
export function ownVariables(env: Variables): Variables {
  const loaded = new Set([loadedKey, ...(env[loadedKey]?.split(' ') ?? [])]);
  return Object.fromEntries(Object.entries(env).filter(([name]) => !loaded.has(name)));
}

/** Saves the text that Docker gets in place of the owner's env file at `original`, and returns the copy's path. */
export type SaveEnvFile = (variable: string, text: string, original: string) => string;

/** Returns what stack files use of the env files, and what they define. Throws, and never quotes a value. */
export async function loadVariables(
  stackFiles: readonly YamlMap[],
  envFiles: readonly string[],
  place: Place,
  save: SaveEnvFile,
): Promise<Map<string, string>> {
  const shell = ownVariables(place.env);
  const fromFiles = await readEnvFiles(envFiles, { ...place, env: shell });
  const used = new Set(stackFiles.flatMap((file) => [...listVariables(file)]));
  const loaded = new Map(Object.entries(fromFiles).filter(([name]) => used.has(name) && !Object.hasOwn(shell, name)));

  const env: Record<string, string> = { ...fromFiles, ...shell };
  const definitions = stackFiles.flatMap(readDefinitions);
  for (const [name, definition] of definitions) {
    if (isEnvFile(definition)) continue;

    const value = await computeValue(name, definition, { ...place, env });
    env[name] = value;
    loaded.set(name, value);
  }

  const { services } = stackFiles.reduce((below, above) => mergeFiles(below, above), {});
  for (const [name, file] of await translateEnvFiles(services, definitions, { ...place, env })) {
    if (file.isAmbiguous)
      throw new Error(
        `${file.path} gives different values to ${file.users.join(', ')}, because it refers to their own variables. Give each service its own copy of ${name} under ${definitionsKey}`,
      );
    loaded.set(name, file.text === undefined ? file.path : save(name, file.text, file.path));
  }

  for (const [name, value] of loaded) {
    if (!canPass(name))
      throw new Error(`a file can't set ${JSON.stringify(name)}, because programs obey it. ${describeRenaming(name)}`);
    if (value.includes('\0')) throw new Error(`the value of ${name} has a NUL character, which no variable can hold`);
  }
  return loaded;
}

const describeRenaming = (name: string): string =>
  `Convert the project again, or let the stack use STACK_${name}, with "STACK_${name}: $\${${name}}" under ${definitionsKey}`;

/** A copy has credentials, and nothing would remove it after the shell's deployment. */
const refuseCopy: SaveEnvFile = (_variable, _text, original) => {
  throw new Error(`Docker would misread ${original}. Deploy with 'swarmscope convert --run' instead`);
};

/** Returns the commands that export a stack file's variables. Throws. */
export async function writeExports(stackFile: YamlMap, envFiles: readonly string[], place: Place): Promise<string> {
  const loaded = await loadVariables([stackFile], envFiles, place, refuseCopy);
  const names = [...loaded.keys()];

  const refused = names.find((name) => !canExport(name));
  if (refused !== undefined)
    throw new Error(
      `a shell can't take the variable ${refused} safely. Deploy with 'swarmscope convert --run' instead`,
    );

  const stale = (place.env[loadedKey]?.split(' ') ?? []).filter((name) => canExport(name) && !loaded.has(name));
  const lines = [
    ...stale.map((name) => `unset ${name}`),
    ...[...loaded].map(([name, value]) => `export ${name}=${quoteForAnyShell(value)}`),
    `export ${loadedKey}=${quoteForAnyShell(names.join(' '))}`,
  ];
  return `${lines.join('\n')}\n`;
}
