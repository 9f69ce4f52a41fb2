// Reads the `docker build` commands of a script. Nothing is run.
import { findDockerArguments, parseOptions } from '../project/scripts/arguments';
import type { ShellCommand } from '../project/scripts/shell';
import { anyText } from '../project/scripts/variables';
import type { WrittenBuild } from './build';
import { argumentsIn } from './build';

const switches = /^(?:-[qD]|--(?:push|load|pull|quiet|rm|no-cache|force-rm|compress|squash|debug|check))$/;

function readBuild(command: ShellCommand): WrittenBuild | undefined {
  const words = findDockerArguments(command, 'build', 'image build', 'buildx build', 'builder build') ?? [];
  const { operands, valuesOf } = parseOptions(words, (option) => !switches.test(option));

  // A variable may hold more options.
  const context = operands.findLast((word) => word !== anyText) ?? operands[0];
  if (context === undefined) return undefined;

  const unknownArguments = operands.length > 1 && operands.includes(anyText) ? [anyText] : [];
  return {
    names: valuesOf('-t', '--tag'),
    context,
    dockerfile: valuesOf('-f', '--file').at(-1),
    target: valuesOf('--target').at(-1),
    args: argumentsIn([...valuesOf('--build-arg'), ...unknownArguments]),
    folder: command.folder,
  };
}

const withoutTag = (name: string): string => name.replace(/:latest$/, '');

/** Returns the builds of a script, with the names that `docker tag` adds. */
export function findBuildCommands(commands: readonly ShellCommand[]): WrittenBuild[] {
  const builds: WrittenBuild[] = [];
  for (const command of commands) {
    const build = readBuild(command);
    if (build) builds.push(build);

    const [from = '', name] = findDockerArguments(command, 'tag', 'image tag') ?? [];
    const tagged = name && builds.findLast(({ names }) => names.map(withoutTag).includes(withoutTag(from)));
    if (tagged) builds.push({ ...tagged, names: [name] });
  }
  return builds;
}
