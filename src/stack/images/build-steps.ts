// Reads the builds of workflows and Compose files.
import { isRecord } from '../../formats/collections';
import type { WrittenBuild } from './build';
import { anyText, argumentsIn } from './build';
import type { Variables } from './build-commands';
import { buildCommandsIn, expandVariables } from './build-commands';

type Fields = Readonly<Record<string, unknown>>;

const fieldsOf = (value: unknown): Fields => (isRecord(value) ? value : {});
const itemsOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const textOf = (value: unknown): string | undefined =>
  value === undefined || typeof value === 'object' ? undefined : String(value);

const expression = /\$\{\{(.{0,200}?)\}\}/g;
const maxCombinations = 100;

/** Returns the values of a job's matrix, one set for each run. */
function runsOf(job: Fields): Fields[] {
  const { include, exclude: _, ...lists } = fieldsOf(fieldsOf(job.strategy).matrix);
  let runs: Fields[] = [{}];
  for (const [key, values] of Object.entries(lists).filter(([, list]) => Array.isArray(list)))
    runs = runs.flatMap((run) => itemsOf(values).map((value) => ({ ...run, [key]: value }))).slice(0, maxCombinations);

  return [...itemsOf(include).slice(0, maxCombinations).map(fieldsOf), ...runs];
}

/** What the expressions and variables of a workflow's step stand for. */
class Scope {
  constructor(readonly values: Variables) {}

  expand(value: unknown): string | undefined {
    return textOf(value)?.replace(expression, (_, name: string) => this.values.get(name.trim()) ?? anyText);
  }

  /** Adds the values of a mapping under each prefix, and those of its mappings too. */
  with(fields: unknown, ...prefixes: string[]): Scope {
    const added = Object.entries(fieldsOf(fields)).flatMap(([key, value]) =>
      isRecord(value)
        ? Object.entries(value).map(([inner, item]) => [`${key}.${inner}`, item] as const)
        : [[key, value] as const],
    );
    const entries = added.flatMap(([key, value]) =>
      prefixes.map((prefix) => [prefix + key, this.expand(value)?.slice(0, 2_000) ?? anyText] as const),
    );
    return new Scope(new Map([...this.values, ...entries]));
  }
}

const linesOf = (text = ''): string[] => text.split(/[\n,]/).flatMap((line) => line.trim() || []);

function buildOfAction(inputs: Fields, scope: Scope): WrittenBuild {
  return {
    names: linesOf(scope.expand(inputs.tags)),
    context: scope.expand(inputs.context)?.replace(/^\{\{defaultContext\}\}:?/, './') ?? '.',
    dockerfile: scope.expand(inputs.file),
    target: scope.expand(inputs.target),
    args: argumentsIn(linesOf(scope.expand(inputs['build-args']))),
  };
}

function buildsOfJob(job: Fields, outer: Scope): WrittenBuild[] {
  const builds: WrittenBuild[] = [];
  let ofJob = outer.with(job.env, 'env.', '');

  for (const step of itemsOf(job.steps).map(fieldsOf)) {
    const scope = ofJob.with(step.env, 'env.', '');
    const action = textOf(step.uses) ?? '';
    const inputs = fieldsOf(step.with);

    if (action.startsWith('docker/build-push-action')) builds.push(buildOfAction(inputs, scope));
    if (action.startsWith('docker/metadata-action')) {
      const tags = linesOf(scope.expand(inputs.images)).map((name) => `${name.replace(/^name=/, '')}:${anyText}`);
      ofJob = ofJob.with({ tags: tags.join('\n') }, `steps.${textOf(step.id)}.outputs.`);
    }

    const folder = scope.expand(step['working-directory'] ?? fieldsOf(fieldsOf(job.defaults).run)['working-directory']);
    const script = `cd ${folder ?? '.'}\n${scope.expand(step.run) ?? ''}`;
    builds.push(...buildCommandsIn(script, scope.values));
  }
  return builds;
}

/** Returns the builds of a workflow of GitHub, Gitea or Forgejo. `repository` is its `owner/name`. */
export function buildsOfWorkflow(workflow: Fields, repository: string): WrittenBuild[] {
  const [owner, name] = repository.split('/');
  const ofRepository = { repository, repository_owner: owner, 'event.repository.name': name, workspace: '.' };
  const scope = new Scope(new Map([['GITHUB_REPOSITORY', repository]]))
    .with(ofRepository, 'github.', 'gitea.')
    .with(workflow.env, 'env.', '');

  return Object.values(fieldsOf(workflow.jobs))
    .map(fieldsOf)
    .flatMap((job) => runsOf(job).flatMap((run) => buildsOfJob(job, scope.with(run, 'matrix.'))));
}

/** Returns the builds in the scripts of any other pipeline, such as GitLab's. */
export function buildsOfPipeline(pipeline: Fields, repository: string): WrittenBuild[] {
  function visit(value: unknown, outer: Variables, depth: number): WrittenBuild[] {
    if (depth > 6) return [];
    if (typeof value === 'string') return buildCommandsIn(value, outer);
    if (Array.isArray(value) && value.every((line) => typeof line === 'string'))
      return buildCommandsIn(value.join('\n'), outer);

    const variables = new Map(outer);
    for (const [name, text] of Object.entries(fieldsOf(fieldsOf(value).variables)))
      variables.set(name, expandVariables(textOf(text) ?? anyText, variables).slice(0, 500));
    return Object.values(Array.isArray(value) ? value : fieldsOf(value)).flatMap((part) =>
      visit(part, variables, depth + 1),
    );
  }

  return visit(pipeline, new Map([['CI_REGISTRY_IMAGE', `${anyText}/${repository}`]]), 0);
}

/** Returns the builds of a Compose file's services that name their image. */
export function buildsOfComposeFile({ services }: Fields): WrittenBuild[] {
  const expanded = (value: unknown) => {
    const text = textOf(value);
    return text === undefined ? undefined : expandVariables(text, new Map());
  };

  return Object.values(fieldsOf(services))
    .map(fieldsOf)
    .flatMap(({ image, build }) => {
      if (!build) return [];

      const {
        context = '.',
        dockerfile,
        target,
        args,
        tags,
      } = isRecord(build) ? build : ({ context: build } as Fields);
      const pairs = Array.isArray(args)
        ? args
        : Object.entries(fieldsOf(args)).map(([name, value]) => `${name}=${value ?? anyText}`);
      return {
        names: [image, ...itemsOf(tags)].flatMap((name) => expanded(name) ?? []),
        context: expanded(context) ?? '.',
        dockerfile: dockerfile === undefined ? undefined : `${expanded(context)}/${expanded(dockerfile)}`,
        target: expanded(target),
        args: argumentsIn(pairs.flatMap((pair) => expanded(pair) ?? [])),
      };
    });
}
