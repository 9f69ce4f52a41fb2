import type { CompletionContext, ToolCompletions, Value } from '../../terminal/completion/context';
import { fileCompletions } from '../../terminal/completion/files';
import { objectCompletions } from '../../terminal/completion/objects';
import { dockerCommand } from '../../terminal/docker';
import type { HostProcess } from '../../terminal/host-process';
import { hostFiles } from '../../terminal/shell/files';
import { buildxCommand } from '../buildx/command';
import type { ComposeOption } from '../compose/old/command-data';
import { composeCommands, composeOptions } from '../compose/old/command-data';
import { readProject } from '../compose/old/project';
import { composeCommand } from '../compose/plugin/command';
import { machineCommands } from '../docker-machine/commands';

const optionsOf = (options: readonly ComposeOption[]): Value[] =>
  options.map(({ name, text }) => ({ text: `--${name}`, description: text }));

/** Returns the services of the Compose project in the working directory. Rejects if no project can be read. */
async function composeServices({ cwd, files }: CompletionContext): Promise<Value[]> {
  const process = { cwd, env: {}, files: hostFiles(files) } as unknown as HostProcess;
  const { services, disabled } = await readProject(process, { files: [], envFiles: [], profiles: [] });
  const all = Object.entries({ ...services, ...disabled }).sort(([a], [b]) => (a < b ? -1 : 1));
  return all.map(([text, { image }]) => ({ text, description: image ?? '' }));
}

/** Returns the completions for an argument of `docker-compose`. */
async function composeValues(
  words: readonly string[],
  word: string,
  context: CompletionContext,
): Promise<readonly Value[]> {
  const at = words.findIndex(
    (one, index) => !one.startsWith('-') && !/^(-f|--file|-p|--project-name)$/.test(words[index - 1] ?? ''),
  );
  const command = composeCommands.find(({ name }) => name === words[at]);
  if (/^(-f|--file|--env-file)$/.test(words.at(-1) ?? '') && !command) return fileCompletions(word, context);
  if (!command) {
    if (word.startsWith('-')) return optionsOf(composeOptions);
    return composeCommands.map(({ name, text }) => ({ text: name, description: text }));
  }
  if (words.at(-1) === '--rmi') return [{ text: 'all' }, { text: 'local' }];
  if (word.startsWith('-')) return optionsOf(command.options);
  return command.operands === 'none' ? [] : composeServices(context);
}

/** Returns the completions for an argument of `docker-machine`. */
async function machineValues(
  words: readonly string[],
  _word: string,
  context: CompletionContext,
): Promise<readonly Value[]> {
  if (words.length === 0) return Object.entries(machineCommands).map(([text, description]) => ({ text, description }));
  return words[0] === 'create' ? [] : objectCompletions('machine', context.engine());
}

export const completions: ToolCompletions = {
  docker: {
    ...dockerCommand,
    commands: [
      ...dockerCommand.commands,
      { ...buildxCommand, short: 'Docker Buildx' },
      { ...composeCommand, short: 'Docker Compose' },
    ].sort((a, b) => (a.name < b.name ? -1 : 1)),
  },
  composeServices,
  sources: { 'docker-compose': composeValues, 'docker-machine': machineValues },
};
