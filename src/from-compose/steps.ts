// Puts the steps in order, and gives their commands the variables that Compose had.
import { say } from '../formats/message';
import { quoteIfNeeded } from '../formats/words';
import { relativePath } from '../stack/project/disk';
import type { YamlMap } from '../stack/yaml/values';
import { readDefinitions } from './definitions';
import type { Draft, Step } from './draft';
import type { ComposeProject } from './locate';
import { listVariables } from './uses';

const word = /\w+/g;

/** `stackFile` is relative to the project's folder. */
export function listSteps(draft: Draft, project: ComposeProject, stackFile: string): Step[] {
  const loaded = listLoadedVariables(draft, project);
  const run = writeRunCommand(project, stackFile);

  // The script has only the variables' names, so its shell never reads a value as code.
  const supply = (script: string) =>
    script.match(word)?.some((name) => loaded.has(name)) ? `${run} sh -c ${quoteIfNeeded(script)}` : script;
  const preparations = draft.steps.map(({ text, commands, readsVariables }) => ({
    text,
    commands: readsVariables ? commands.map(supply) : commands,
  }));

  return [...askForUnset(draft), ...preparations, deployStep(draft, stackFile, loaded.size > 0 ? run : undefined)];
}

function listLoadedVariables({ yaml }: Draft, { fromFiles }: ComposeProject): Set<string> {
  const file = yaml.get([]) as YamlMap;
  const fromEnvFiles = [...listVariables(file)].filter((name) => Object.hasOwn(fromFiles, name));
  return new Set([...fromEnvFiles, ...readDefinitions(file).map(([name]) => name)]);
}

function writeRunCommand({ envFiles, folder }: ComposeProject, stackFile: string): string {
  const names = envFiles.map((path) => relativePath(folder, path));
  const options = names.join() === '.env' ? [] : names.flatMap((name) => ['--variables', name]);
  return ['swarmscope', 'convert', '--run', stackFile, ...options, '--'].map(quoteIfNeeded).join(' ');
}

function askForUnset(draft: Draft): Step[] {
  const open = draft.view().loaded.unset.map(({ name }) => name);
  const unset = [...new Set([...open, ...draft.unset])].filter((name) => !draft.definitions.has(name));
  if (unset.length === 0) return [];

  return [{ text: say('Set these variables in your shell: {0}.', unset.join(', ')), commands: [] }];
}

function deployStep(draft: Draft, stackFile: string, run: string | undefined): Step {
  const login = draft.pathsOf('build').length > 0 ? ' --with-registry-auth' : '';
  const deploy = `docker stack deploy${login} -c ${quoteIfNeeded(stackFile)} ${draft.around.stack}`;
  const text = say('Deploy the stack. If Compose runs this project, stop it first with "docker compose down".');
  if (run === undefined) return { text, commands: [deploy] };

  return {
    text: say('{0} Swarmscope gives Docker the variables, because docker stack deploy doesn’t read .env.', [text]),
    commands: [`${run} ${deploy}`],
  };
}
