// Fills the gaps around a repository's Traefik from the repository itself, so that its routes can be tried.
import type { LoadedStack } from '../../stack/compose/load';
import { folderOf } from '../../stack/compose/paths';
import type { ComposeService } from '../../stack/compose/types';
import { networkName, networksOf } from '../../stack/convert/objects';
import type { NamedStack } from '../../stack/project/together';
import type { CompleteStack } from '../fitting/complete-stack';
import { exampleUses } from './examples';

const traefikImage = /(?:^|\/)traefik(?:[:@]|$)/;
const entryPointFlag = /^--entrypoints\.([^.]+)\.address=.*:(?:80|443)$/i;
const networkFlag = /^--providers\.\w+\.network=(.+)/i;
const settingsTarget = /(?:^|\/)traefik\.ya?ml$/;
const settingsFolder = /^\/etc\/traefik\/?$/;

const proxiesOf = ({ config }: LoadedStack): [string, ComposeService][] =>
  Object.entries(config.services).filter(([, { image = '' }]) => traefikImage.test(image));

/** What other stacks have to know about a Traefik. */
export interface ProxyNames {
  readonly stack: string;
  readonly entryPoint?: string;
  readonly network?: string;
}

export function proxyNamesIn(stacks: readonly NamedStack[]): ProxyNames | undefined {
  for (const { stack, loaded } of stacks) {
    const [, proxy] = proxiesOf(loaded)[0] ?? [];
    if (!proxy) continue;

    const flagValue = (flag: RegExp) => proxy.command?.flatMap((word) => flag.exec(word)?.[1] ?? []).at(-1);
    const joined = networksOf(proxy).map((key) => networkName(stack, key, loaded.config.networks[key]));
    const network = joined.find((name) => name === flagValue(networkFlag)) ?? joined[0];
    return { stack, entryPoint: flagValue(entryPointFlag), network };
  }
  return undefined;
}

/** Returns example values that Traefik accepts, for the variables that are the whole value of one of its settings. */
export function proxyExamples(named: NamedStack & CompleteStack, proxy: ProxyNames): Map<string, string> {
  const bySetting: readonly (readonly [RegExp, string | undefined])[] = [
    [/^traefik\.(?:enable|.*\.tls)=$/i, 'true'],
    [/^traefik\.http\..*\.entrypoints=$/i, proxy.entryPoint],
    [/^traefik\.http\..*\.rule=$/i, `Host(\`${named.stack}.example.com\`)`],
    [/^traefik\..*\.server\.scheme=$/i, 'http'],
    [/^(?:traefik|--entrypoints)\..*\.middlewares=$/i, ''],
    [/^(?:traefik|--providers)\.\w+\.network=$/i, proxy.network],
  ];
  const external = Object.entries(named.loaded.config.networks).filter(([, network]) => network.external);
  const onlyShared = external.length === 1 && named.stack !== proxy.stack ? external[0]?.[0] : undefined;

  const values = new Map<string, string>();
  for (const { variable, path, before, after } of exampleUses(named)) {
    const namesNetwork = path[0] === 'networks' && path[1] === onlyShared && before === 'name=';
    const isForProxy = namesNetwork && Object.values(named.loaded.config.services).some(hasRoute);
    const value = isForProxy ? proxy.network : bySetting.find(([setting]) => setting.test(before))?.[1];
    const isRefused =
      value === '' && named.gaps.variables.some(({ name, isRequired }) => name === variable && isRequired);
    if (after === '' && value !== undefined && !isRefused) values.set(variable, value);
  }
  return values;
}

const hasRoute = ({ deploy }: ComposeService): boolean =>
  Object.keys(deploy?.labels ?? {}).some((label) => label.startsWith('traefik.'));

export const isTraefikSettings = (text: string): boolean => /^entrypoints:/im.test(text) && /^providers:/im.test(text);

/**
 * Gives Traefik a file of settings from the repository, where the stack expects them on the nodes or in an external
 * config. `exists` tells whether this machine has a mounted path.
 */
export function withTraefikSettings<Stack extends CompleteStack>(
  stack: Stack,
  file: string,
  exists: (path: string) => boolean,
): Stack {
  const { loaded } = stack;
  const services = { ...loaded.config.services };
  const configs = { ...loaded.config.configs };
  const assumed = [...stack.assumed];

  for (const [name, proxy] of proxiesOf(loaded)) {
    const volumes = proxy.volumes?.map((mount) => {
      const { type, source = '', target = '' } = mount;
      const isFolder = settingsFolder.test(target) && settingsTarget.test(file.replaceAll('\\', '/'));
      if (type !== 'bind' || exists(source) || !(isFolder || settingsTarget.test(target))) return mount;

      const own = isFolder ? folderOf(file) : file;
      assumed.unshift(`# ${source} on the nodes is a copy of ${own}`);
      return { ...mount, source: own };
    });
    services[name] = { ...proxy, volumes };

    for (const { source = '', target = source } of proxy.configs ?? []) {
      const config = configs[source];
      if (!config?.external || !settingsTarget.test(target)) continue;

      configs[source] = { name: config.name, file };
      assumed.unshift(`# the config ${config.name} is a copy of ${file}`);
    }
  }
  return { ...stack, assumed, loaded: { ...loaded, config: { ...loaded.config, services, configs } } };
}

/**
 * Removes two obstacles that come from what a plan doesn't know. The real swarm may have no workers, unlike an invented
 * one. And Traefik reads no flag after an empty word, which an unset variable leaves.
 */
export function withWorkingTraefik<Stack extends CompleteStack>(stack: Stack): Stack {
  const { loaded } = stack;
  const services = { ...loaded.config.services };
  const assumed = [...stack.assumed];

  for (const [name, proxy] of proxiesOf(loaded)) {
    let { command, deploy } = proxy;
    if (command?.includes('')) {
      command = command.filter((word) => word !== '');
      assumed.unshift(`# variables fill the empty words in the command of ${name}`);
    }

    const constraints = deploy?.placement?.constraints ?? [];
    const hasSocket = proxy.volumes?.some(({ target }) => target?.endsWith('docker.sock'));
    if (hasSocket && !constraints.some((constraint) => constraint.includes('node.role'))) {
      deploy = { ...deploy, placement: { ...deploy?.placement, constraints: [...constraints, 'node.role==manager'] } };
      assumed.unshift(`# the service ${name} runs only on managers, although no constraint says so`);
    }
    services[name] = { ...proxy, command, deploy };
  }
  return { ...stack, assumed, loaded: { ...loaded, config: { ...loaded.config, services } } };
}
