// The options of a repository's deploy scripts, in the form that the project file has for them.
import { isEqual } from 'es-toolkit/predicate';
import { findDockerArguments, parseOptions } from './scripts/arguments';
import type { ShellCommand } from './scripts/shell';
import { anyText } from './scripts/variables';
import type { ProjectStack, SwarmSettings } from './types';
import { contextName, mainSwarm, unknownSwarm, webAddress } from './types';

const valueOption = /^(?:-H|--(?:context|host|resolve-image|failure-action|url))$/;
const loginOption = /^--with-registry-auth(?:=(?:true|1))?$/;

/** Returns the context that a `docker context use` selects. */
export const findSelectedContext = (command: ShellCommand): string | undefined =>
  findDockerArguments(command, 'context use')?.[0];

/** Returns the known options of a command that deploys. `selected` is the script's current context. */
export function readScriptOptions({ words, dockerContext }: ShellCommand, selected: string | undefined): SwarmSettings {
  const { valuesOf } = parseOptions(words, (option) => valueOption.test(option));
  const choose = <Choice>(option: string, ...choices: Choice[]) =>
    choices.find((choice) => choice === valuesOf(option).at(-1));

  // Before the subcommand, -c is the context. After it, it is a file.
  const short = parseOptions(words.slice(0, words.indexOf('stack') + 1), (option) => option === '-c').valuesOf('-c');
  const context = [...valuesOf('--context'), ...short].at(-1) ?? dockerContext ?? selected ?? '';
  // The context "default" is another engine on each machine.
  const isContextKnown = contextName.test(context) && context !== 'default' && valuesOf('-H', '--host').length === 0;
  const urls = valuesOf('--url').filter((url) => webAddress.test(url) && URL.canParse(url) && !url.includes(anyText));

  return {
    context: isContextKnown ? context : undefined,
    url: urls.length > 0 ? urls : undefined,
    'with-registry-auth': words.some((word) => loginOption.test(word)) || undefined,
    'resolve-image': choose('--resolve-image', 'always' as const, 'changed' as const, 'never' as const),
    'failure-action': choose('--failure-action', 'pause' as const, 'rollback' as const),
  };
}

/** Keeps the options on which all agree. One command that sends the login is enough, as its image needs that. */
export function joinOptions(all: readonly SwarmSettings[]): SwarmSettings {
  const [first = {}] = all;
  const agreed = Object.entries(first).filter(([key, value]) =>
    all.every((other) => value !== undefined && isEqual(other[key as keyof SwarmSettings], value)),
  );
  const sendsLogin = all.some((options) => options['with-registry-auth']);
  return { ...Object.fromEntries(agreed), ...(sendsLogin && { 'with-registry-auth': true }) };
}

/** Returns the settings that the scripts show for each swarm. A swarm prunes only if the script of each stack does. */
export function findSwarmSettings(stacks: readonly ProjectStack[]): Map<string, SwarmSettings> {
  const placed = stacks.filter(({ swarm }) => swarm !== unknownSwarm);
  const found = [...Map.groupBy(placed, ({ swarm = mainSwarm }) => swarm)].map(([swarm, members]) => {
    const options = joinOptions(members.flatMap(({ scriptOptions }) => scriptOptions ?? []));
    const prune = members.every(({ scriptOptions, prunes }) => scriptOptions && prunes);
    return { swarm, settings: { ...options, ...(prune && { prune }) } };
  });

  // Two swarms can't have one context, and a swarm without the key has the context of its name.
  const contexts = found.map(({ swarm, settings }) => settings.context ?? swarm);
  const written = found.map(({ swarm, settings }): [string, SwarmSettings] => {
    const { context, ...others } = settings;
    return [swarm, contexts.filter((one) => one === context).length === 1 ? { context, ...others } : others];
  });
  return new Map(written.filter(([, settings]) => Object.keys(settings).length > 0));
}
