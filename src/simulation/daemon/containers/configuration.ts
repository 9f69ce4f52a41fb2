import type { ContainerConfig, Labels } from '../../../api';
import { imageContents } from '../images/contents';
import type { ImageDefinition } from '../images/definition';

const noEnv: readonly string[] = [];
const noLabels: Labels = {};
const usual = new WeakMap<ImageDefinition, readonly string[]>();

/**
 * Merges a container's configuration with its image's; the container's variables come first (API-41). `id` supplies the
 * default host name. Called lazily, since most containers need only a few fields.
 */
export function mergeConfig(given: ContainerConfig, definition: ImageDefinition, id: string): ContainerConfig {
  const ports = imageContents(definition).exposedPorts;
  const stopSignal = given.StopSignal || definition.stopSignal;
  const healthcheck = given.Healthcheck ?? definition.healthcheck;
  const ownEntrypoint = (given.Entrypoint?.length ?? 0) > 0;
  const exposed = given.ExposedPorts ? { ...ports, ...given.ExposedPorts } : ports;
  // `Object.assign` avoids the new hidden class that V8 creates each time a spread object grows.
  return Object.assign(
    {},
    given,
    {
      Hostname: given.Hostname || id.slice(0, 12),
      Env: mergeEnv(given, definition),
      Entrypoint: given.Entrypoint ? entrypointOf(given.Entrypoint) : (definition.entrypoint ?? null),
      Cmd: (given.Cmd?.length ?? 0) > 0 ? given.Cmd! : ownEntrypoint ? null : (definition.command ?? null),
    },
    exposed && { ExposedPorts: exposed },
    {
      WorkingDir: given.WorkingDir || definition.workingDir || '',
      User: given.User || definition.user || '',
      Labels: mergeLabels(given, definition),
    },
    definition.volumes?.length && {
      Volumes: { ...Object.fromEntries(definition.volumes.map((path) => [path, {}])), ...given.Volumes },
    },
    stopSignal && { StopSignal: stopSignal },
    healthcheck && { Healthcheck: healthcheck },
  );
}

export function mergeLabels(given: ContainerConfig, definition: ImageDefinition): Labels {
  return definition.labels ? { ...definition.labels, ...given.Labels } : (given.Labels ?? noLabels);
}

/** Returns an image's default entrypoint and command, as one cached array. */
export function usualArgv(definition: ImageDefinition): readonly string[] {
  let argv = usual.get(definition);
  if (!argv) {
    argv = [...(definition.entrypoint ?? []), ...(definition.command ?? [])];
    usual.set(definition, argv);
  }
  return argv;
}

/** Caches merged command lines, since the tasks of a service all pass the same arrays. */
const merged = new WeakMap<
  readonly string[],
  {
    readonly definition: ImageDefinition;
    readonly Entrypoint: ContainerConfig['Entrypoint'];
    readonly Cmd: ContainerConfig['Cmd'];
    readonly argv: readonly string[];
  }
>();

/** Returns the process's path and arguments: the container's entrypoint and command if given, else the image's. */
export function mergeArgv(given: ContainerConfig, definition: ImageDefinition): readonly string[] {
  const ownEntrypoint = (given.Entrypoint?.length ?? 0) > 0;
  const ownCommand = (given.Cmd?.length ?? 0) > 0;
  // An empty entrypoint list removes the image's entrypoint but keeps its command.
  if (!ownEntrypoint && !ownCommand)
    return given.Entrypoint && definition.entrypoint ? (definition.command ?? []) : usualArgv(definition);
  const words = ownCommand ? given.Cmd! : given.Entrypoint!;
  const last = merged.get(words);
  if (last?.definition === definition && last.Entrypoint === given.Entrypoint && last.Cmd === given.Cmd)
    return last.argv;
  const entrypoint = given.Entrypoint ? entrypointOf(given.Entrypoint) : (definition.entrypoint ?? []);
  const argv = entrypoint.concat(ownCommand ? words : []);
  merged.set(words, { definition, Entrypoint: given.Entrypoint, Cmd: given.Cmd, argv });
  return argv;
}

/** Normalises an entrypoint: a single empty string means no entrypoint. */
function entrypointOf(words: readonly string[]): readonly string[] {
  return words.length === 1 && words[0] === '' ? [] : words;
}

/** Returns a container's own variables, followed by the image's variables that it doesn't override. */
export function mergeEnv(
  { Env: own }: ContainerConfig,
  { env: inherited = noEnv }: ImageDefinition,
): readonly string[] {
  if (!own || own.length === 0) return inherited;
  const names = new Set(own.map((pair) => pair.split('=')[0]));
  return [...own, ...inherited.filter((pair) => !names.has(pair.split('=')[0]!))];
}
