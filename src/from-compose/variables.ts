// Docker reads no `.env`, knows fewer forms of variables than Compose, and takes the lines of an `env_file` literally.
import { isNamedCredential } from '../formats/credentials/names';
import { parseEnvFile } from '../formats/env-file';
import { say } from '../formats/message';
import { contentOf } from '../formats/octets';
import { decodeTextFile } from '../formats/text';
import { quoteIfNeeded } from '../formats/words';
import { readDotEnv } from '../stack/compose/dotenv';
import { toAbsolutePath } from '../stack/compose/paths';
import { closingBrace } from '../stack/compose/substitute';
import { lookupIn } from '../stack/compose/template';
import { setPair } from '../stack/fixes/labels';
import { readPairs } from '../stack/proxies/pairs';
import { changeTexts } from '../stack/yaml/texts';
import type { YamlMap, YamlValue } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import type { Draft, Step, Surroundings } from './draft';
import { fillIn } from './draft';
import type { EnvFile } from './shell';
import { exportCommand, shellWord, sourceCommand } from './shell';

export async function readEnvFile(name: string, around: Omit<Surroundings, 'stack'>): Promise<EnvFile | undefined> {
  const bytes = await around.disk.read(toAbsolutePath(around.folder, name)).catch(() => undefined);
  if (!bytes) return undefined;

  const { variables, refusal } = readDotEnv(decodeTextFile(bytes), lookupIn(around.env));
  if (refusal) throw new Error(`${name}: line ${refusal.line}: ${refusal.why}`);
  return { name, text: contentOf(bytes), variables };
}

const dollarSign = /\$(?:\$|\{|([a-z_]\w*))?/gi;
const bracedVariable = /^\$\{(\w+)(?::?([-+?])(.*))?\}$/s;
const operatorStart = /^:?[-?]/;
const foreignCharacters = /\W|^(?=\d)/g;

/** Rewrites the dollar signs that Docker would read differently than Compose. */
export function convertExpressions(draft: Draft): void {
  const computed = new Map<string, string>();

  const rewriteBraces = (expression: string): string => {
    const [, name, operator, rest = ''] = bracedVariable.exec(expression) ?? [];
    // Docker takes a dash in the error's message for the start of a default.
    if (operator === '?') return expression.replaceAll('-', ' ');
    if (operator !== '+' && !rest.includes('$')) return expression;

    const variable = computed.get(expression) ?? `${name}_${computed.size + 1}`;
    const fallback = fillIn(expression, {});
    const word = shellWord(expression);
    computed.set(expression, variable);
    draft.ownVariables.add(variable);

    if (word && !isNamedCredential(name ?? '', fallback))
      draft.addStep(say('Let the shell work out the variables that Docker can’t.'), `export ${variable}=${word}`);
    else draft.addStep(say('Set {0} to the value of the Compose file’s expression for {1}.', variable, name ?? ''));

    return fallback && !fallback.includes('$') && !fallback.includes('}')
      ? `\${${variable}-${fallback}}`
      : `\${${variable}}`;
  };

  const rewrite = (text: string): string => {
    let result = '';
    let rest = 0;
    for (const { 0: found, 1: name, index } of text.matchAll(dollarSign)) {
      const end = found === '${' ? closingBrace(text, index + 1) + 1 : index + found.length;
      if (index < rest || end === 0) continue;

      result += text.slice(rest, index);
      rest = end;
      if (found === '${') result += rewriteBraces(text.slice(index, end));
      else if (name === undefined) result += '$$';
      else result += operatorStart.test(text.slice(end)) ? `\${${name}}` : found;
    }
    return result + text.slice(rest);
  };

  draft.yaml.set([], changeTexts(draft.yaml.get([]) as YamlMap, rewrite));
}

export async function convertEnvFiles(draft: Draft): Promise<void> {
  const { yaml } = draft;
  const nameOf = (entry: YamlValue) => draft.resolve(isMap(entry) ? entry.path : entry);
  const files = new Map<string, EnvFile | undefined>();

  for (const entry of draft.pathsOf('env_file').flatMap((path) => yaml.items(path))) {
    const name = nameOf(entry);
    const isRaw = isMap(entry) && entry.format === 'raw';
    if (!isRaw && !files.has(name)) files.set(name, await readEnvFile(name, draft.around));
  }

  draft.changeItems('env_file', (entry, path) => {
    const name = nameOf(entry);
    const isMissing = files.has(name) && !files.get(name);
    if (isMissing && isMap(entry) && entry.required === false) {
      draft.losses.add(path, say('A stack has no optional files, so the missing {0} is left out.', name));
      return undefined;
    }

    if (isMissing) draft.addStep(say('Create the file {0}.', name));
    return isMap(entry) ? entry.path : entry;
  });

  for (const service of draft.names()) {
    const own = yaml.items(['services', service, 'env_file']).flatMap((entry) => files.get(nameOf(entry)) ?? []);
    passMisreadValues(draft, service, own);
  }
}

function readLiterally({ name, text }: EnvFile): ReadonlyMap<string, string | undefined> {
  try {
    return new Map(parseEnvFile(text, name));
  } catch {
    // The check of the result reports a file that Docker refuses.
    return new Map();
  }
}

/** Passes the values with quotes, comments or variables through the shell. The env files stay as Compose needs them. */
function passMisreadValues(draft: Draft, service: string, files: readonly EnvFile[]): void {
  const path = ['services', service, 'environment'];
  const settled = new Set(readPairs(draft.yaml.get(path), path).map(({ key }) => key));

  for (const file of files.toReversed()) {
    for (const [key, literal] of readLiterally(file)) {
      const value = file.variables[key];
      const isMisread = !settled.has(key) && literal !== undefined && value !== undefined && literal !== value;
      settled.add(key);
      if (!isMisread) continue;

      const isDotEnv = draft.pathOf(file.name) === draft.pathOf('.env');
      const variable = isDotEnv ? key : `${file.name}_${key}`.replace(foreignCharacters, '_').toUpperCase();
      setPair(draft.yaml, path, key, `\${${variable}}`);
      draft.changes.add(path, say('Docker would misread some values in {0}, so they come from variables.', file.name));
      if (isDotEnv) continue;

      const command = exportCommand(file, key, variable);
      draft.ownVariables.add(variable);
      if (command) draft.addStep(say('Read these values from {0}.', file.name), command);
      else draft.addStep(say('Set {0} to the value of {1} in {2}.', variable, key, file.name));
    }
  }
}

const variableUse = /(?<=\$\{?)[a-z_]\w*/gi;

/** Returns the steps that give the shell the variables that Compose had. */
export function variableSteps(draft: Draft, dotEnv: EnvFile | undefined): Step[] {
  const { loaded, services } = draft.view();
  const templates = loaded.sources.flatMap((source) => source.templates.map(({ text }) => text));
  const texts = [...templates, ...draft.steps.flatMap(({ commands }) => commands)];
  const passed = services.flatMap(([name]) => {
    const pairs = readPairs(draft.yaml.get(['services', name, 'environment']), []);
    return pairs.filter(({ value }) => value === '').map(({ key }) => key);
  });
  const used = new Set([...texts.flatMap((text) => text.match(variableUse) ?? []), ...passed]);

  const unset = new Set(loaded.unset.map(({ name }) => name).filter((name) => !draft.ownVariables.has(name)));
  const commands: string[] = [];
  const needed = Object.keys(dotEnv?.variables ?? {}).filter((name) => used.has(name));
  const source = dotEnv && needed.length > 0 && sourceCommand(dotEnv);
  if (source) commands.push(`set -a; ${source}; set +a`);

  for (const name of source ? [] : needed) {
    const command = dotEnv && exportCommand(dotEnv, name);
    if (command) commands.push(command);
    else unset.add(name);
  }
  if (used.has('COMPOSE_PROJECT_NAME'))
    commands.push(`export COMPOSE_PROJECT_NAME=${quoteIfNeeded(draft.around.stack)}`);

  const steps: Step[] = [];
  if (commands.length > 0)
    steps.push({ text: say('Load the variables, because docker stack deploy doesn’t read .env.'), commands });
  if (unset.size > 0)
    steps.push({ text: say('Set these variables in your shell: {0}.', [...unset].join(', ')), commands: [] });
  return steps;
}
