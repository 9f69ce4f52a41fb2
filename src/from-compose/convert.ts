// Makes a stack file from a Compose file. It only reads the disk.
import type { Message } from '../formats/message';
import { say } from '../formats/message';
import { quoteIfNeeded } from '../formats/words';
import { checkStacks } from '../rules/check/check';
import { needsManager } from '../rules/routes/needs-manager';
import { readContents } from '../stack/checks/contents';
import type { FileProblem } from '../stack/checks/diagnostic';
import { redactedTitle } from '../stack/checks/redacted-fix';
import { folderOf } from '../stack/compose/paths';
import { fixAll, isSafeFix } from '../stack/fixes/fix-all';
import { baseName, relativePath } from '../stack/project/disk';
import type { YamlMap } from '../stack/yaml/values';
import { assemble, selectProfiles } from './assemble';
import { convertVolumesFrom, nameVolumes, pinData } from './data';
import type { Step, Surroundings } from './draft';
import { Draft, fillIn, parseComposeFile } from './draft';
import { convertInlineObjects, convertMountedFiles } from './files';
import { convertBuilds } from './images';
import { convertDependencies, dropUnsupported, translateKeys } from './keys';
import { convertNames, convertNetworks } from './networks';
import { convertPorts } from './ports';
import { convertRoutes } from './proxies';
import { relocatePaths } from './relocate';
import { convertEnvFiles, convertExpressions, readEnvFile, variableSteps } from './variables';

export interface ConvertOptions extends Pick<Surroundings, 'env' | 'disk'> {
  /** The absolute path of the Compose file. */
  readonly file: string;
  readonly text: string;
  /** The absolute path that the stack file will have. */
  readonly output: string;
  readonly profiles?: readonly string[] | undefined;
}

export interface Conversion {
  readonly text: string;
  readonly changes: readonly Message[];
  readonly losses: readonly Message[];
  /** The errors and warnings of the result that no step settles. */
  readonly problems: readonly FileProblem[];
  readonly steps: readonly Step[];
}

/** Compose removes these from a project's name. With the same name, the stack finds the project's volumes. */
const foreignCharacters = /^[^a-z\d]+|[^a-z\d_-]/g;
const extension = /\.ya?ml$/;

/** Throws if the file, or one that it needs, is unreadable. */
export async function convertCompose(options: ConvertOptions): Promise<Conversion> {
  const { file, output, disk, profiles = [] } = options;
  const folder = folderOf(file);
  const document = parseComposeFile(baseName(file), options.text);
  const dotEnv = await readEnvFile('.env', { folder, disk, env: options.env });

  const given: Surroundings['env'] = { ...dotEnv?.variables, ...options.env, PWD: folder };
  const project = given.COMPOSE_PROJECT_NAME || fillIn((document.value as YamlMap).name, given) || baseName(folder);
  const stack = project.toLowerCase().replace(foreignCharacters, '') || 'app';
  const env = { ...given, COMPOSE_PROJECT_NAME: stack };
  const draft = new Draft(document, { stack, folder, env, disk });

  const passes: readonly ((draft: Draft) => unknown)[] = [
    () => assemble(draft, file),
    () => selectProfiles(draft, profiles),
    () => prepareTop(draft, file),
    convertPorts,
    convertDependencies,
    nameVolumes,
    convertVolumesFrom,
    translateKeys,
    convertEnvFiles,
    convertMountedFiles,
    convertExpressions,
    convertInlineObjects,
    convertNetworks,
    convertNames,
    dropUnsupported,
    convertRoutes,
    convertBuilds,
    pinData,
  ];
  for (const pass of passes) {
    await pass(draft);
    draft.commit();
  }

  const problems = await fixRest(draft);
  const login = draft.pathsOf('build').length > 0 ? ' --with-registry-auth' : '';
  draft.addStep(
    say('Deploy the stack. If Compose runs this project, stop it first with "docker compose down".'),
    `docker stack deploy${login} -c ${quoteIfNeeded(relativePath(folder, output))} ${stack}`,
  );
  const steps = [...variableSteps(draft, dotEnv), ...draft.steps];

  draft.yaml.set([], relocatePaths(draft.yaml.get([]) as YamlMap, folder, folderOf(output), env));
  return { text: draft.yaml.text(), changes: draft.changes.list(), losses: draft.losses.list(), problems, steps };
}

async function prepareTop(draft: Draft, file: string): Promise<void> {
  if (draft.names().length === 0) throw new Error(`${baseName(file)} has no service, or none without a profile`);

  // Compose ignores the version, and Docker assumes its newest one.
  draft.yaml.remove(['version']);
  draft.yaml.remove(['name']);

  for (const override of ['.override.yml', '.override.yaml'].map((end) => file.replace(extension, '') + end)) {
    if (await draft.around.disk.stat(override))
      draft.losses.add([], say('Compose also reads {0}. Copy what the stack needs from it.', baseName(override)));
  }
}

/** Applies the safe fixes of `check`, and returns what it still finds. */
async function fixRest(draft: Draft): Promise<FileProblem[]> {
  const { stack: name, disk } = draft.around;
  const contents = await readContents(draft.view().loaded, disk.read);

  let found: FileProblem[] = [];
  const check = async (texts: ReadonlyMap<string, string>) => {
    draft.commit(texts.get(name));
    found = checkStacks([{ stack: draft.view().loaded, name }], { contents, showsNote: () => false });
    return { found, editable: new Map([[name, draft.yaml.document]]) };
  };

  // Under Compose, a proxy ran on the one node that knew all services.
  const [fixed] = await fixAll(check, (one) => isSafeFix(one) || one.finding.code === needsManager.code);
  for (const { finding, fix } of fixed?.applied ?? []) {
    const title = redactedTitle(draft.yaml.document, fix.title);
    draft.changes.add(finding.entry ? ['services', finding.entry] : [], say('Fixed: {0}.', [title]));
  }
  return found;
}
