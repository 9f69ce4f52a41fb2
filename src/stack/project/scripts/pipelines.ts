// Takes the commands out of a parsed workflow, playbook or other pipeline.
import { isRecord } from '../../../formats/collections';
import type { ShellCommand } from './shell';
import { readShell } from './shell';
import type { Variables } from './variables';
import { anyText, expandVariables, maxValueLength } from './variables';

/** A workflow's step that leaves its work to an action. */
export interface ActionStep {
  readonly action: string;
  readonly inputs: Readonly<Partial<Record<string, string>>>;
}

export interface Steps {
  readonly commands: readonly ShellCommand[];
  readonly actions: readonly ActionStep[];
}

export type Fields = Readonly<Record<string, unknown>>;

export const fieldsOf = (value: unknown): Fields => (isRecord(value) ? value : {});
export const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

const listSeparator = /[\n,]/;

export const splitList = (text = ''): string[] => text.split(listSeparator).flatMap((line) => line.trim() || []);

export const expandScalar = (value: unknown, variables: Variables = new Map()): string | undefined =>
  value === undefined || typeof value === 'object' ? undefined : expandVariables(String(value), variables);

/** Adds the values of a mapping under each prefix, and those of its mappings too. */
function addVariables(outer: Variables, fields: unknown, ...prefixes: string[]): Variables {
  if (!isRecord(fields)) return outer;

  const variables = new Map(outer);
  const add = (key: string, value: unknown) => {
    const text = expandScalar(value, variables)?.slice(0, maxValueLength) ?? anyText;
    for (const prefix of prefixes) variables.set(prefix + key, text);
  };
  for (const [key, value] of Object.entries(fields)) {
    add(key, value);
    for (const [inner, item] of Object.entries(fieldsOf(value))) add(`${key}.${inner}`, item);
  }
  return variables;
}

const maxCombinations = 100;

/** Returns the values of a job's matrix, one set for each run. */
function listRuns(job: Fields): Fields[] {
  const { include, exclude: _, ...lists } = fieldsOf(fieldsOf(job.strategy).matrix);
  let runs: Fields[] = [{}];
  for (const [key, values] of Object.entries(lists).filter(([, list]) => Array.isArray(list)))
    runs = runs.flatMap((run) => itemsOf(values).map((value) => ({ ...run, [key]: value }))).slice(0, maxCombinations);

  return [...itemsOf(include).slice(0, maxCombinations).map(fieldsOf), ...runs];
}

const nameAttribute = /^name=/;

function readJob(job: Fields, outer: Variables): Steps {
  const commands: ShellCommand[][] = [];
  const actions: ActionStep[] = [];
  const defaults = fieldsOf(fieldsOf(job.defaults).run);
  let ofJob = addVariables(outer, job.env, 'env.', '');

  for (const step of [job, ...itemsOf(job.steps).map(fieldsOf)]) {
    const variables = addVariables(ofJob, step.env, 'env.', '');
    const folder = expandScalar(step['working-directory'] ?? defaults['working-directory'], variables);
    commands.push(findCommands([step.run, step.with], variables, folder));
    if (typeof step.uses !== 'string') continue;

    const written = Object.entries(fieldsOf(step.with));
    const inputs = Object.fromEntries(written.map(([name, value]) => [name, expandScalar(value, variables)]));
    actions.push({ action: step.uses, inputs });

    if (step.uses.startsWith('docker/metadata-action')) {
      const tags = splitList(inputs.images).map((name) => `${name.replace(nameAttribute, '')}:${anyText}`);
      ofJob = addVariables(ofJob, { tags: tags.join('\n') }, `steps.${expandScalar(step.id)}.outputs.`);
    }
  }
  return { commands: commands.flat(), actions };
}

/** Reads a workflow of GitHub, Gitea or Forgejo. `repository` is its `owner/name`. */
export function readWorkflow({ env, defaults, jobs }: Fields, repository: string): Steps {
  const [owner, name] = repository.split('/');
  const facts = { repository, repository_owner: owner, 'event.repository.name': name, workspace: '.' };
  const ofRepository = addVariables(new Map([['GITHUB_REPOSITORY', repository]]), facts, 'github.', 'gitea.');
  const variables = addVariables(ofRepository, env, 'env.', '');

  const runs = Object.values(fieldsOf(jobs))
    .map(fieldsOf)
    .flatMap((job) =>
      listRuns(job).map((run) => readJob({ defaults, ...job }, addVariables(variables, run, 'matrix.'))),
    );
  return { commands: runs.flatMap(({ commands }) => commands), actions: runs.flatMap(({ actions }) => actions) };
}

const maxDepth = 10;
const variableKeys = ['variables', 'vars', 'env', 'environment'];
const proseKey = /^(?:name|desc|description|summary|msg|message|body)$/;

/** Reads every text below a value as a script, with the variables and the folder that the mappings around it set. */
function findCommands(value: unknown, outer: Variables, outerFolder?: string, depth = 0): ShellCommand[] {
  if (depth > maxDepth) return [];
  if (typeof value === 'string') return readShell(value, outer, outerFolder);
  if (Array.isArray(value)) {
    if (value.every((line) => typeof line === 'string')) return readShell(value.join('\n'), outer, outerFolder);
    return value.flatMap((item) => findCommands(item, outer, outerFolder, depth + 1));
  }

  const fields = fieldsOf(value);
  const variables = variableKeys.reduce((known, key) => addVariables(known, fields[key], ''), outer);
  const folder = expandScalar(fields.chdir ?? fieldsOf(fields.args).chdir ?? fields.dir, variables) ?? outerFolder;

  const words = fields.src && fields.dest ? ['cp', fields.src, fields.dest] : itemsOf(fields.argv);
  if (words.length > 0)
    return [
      {
        words: words.map((word) => expandScalar(word, variables) ?? anyText),
        inputs: [],
        outputs: [],
        feeders: [],
        folder,
      },
    ];

  return Object.entries(fields).flatMap(([key, part]) =>
    proseKey.test(key) ? [] : findCommands(part, variables, folder, depth + 1),
  );
}

/** Reads any other file with commands, such as GitLab's pipeline, a playbook or `package.json`. */
export const readPipeline = (pipeline: unknown, repository: string): ShellCommand[] =>
  findCommands(pipeline, new Map([['CI_REGISTRY_IMAGE', `${anyText}/${repository}`]]));
