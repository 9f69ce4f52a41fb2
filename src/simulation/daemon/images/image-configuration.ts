import type { HealthConfig } from '../../../api';
import type { ImageDefinition } from './definition';

const parts = [
  'entrypoint',
  'command',
  'env',
  'workingDir',
  'user',
  'labels',
  'exposedPorts',
  'volumes',
  'stopSignal',
  'healthcheck',
  'onBuild',
  'shell',
] as const;

type Configuration = Pick<ImageDefinition, (typeof parts)[number]>;

/** Encodes a set as Go does: an object with empty objects as values. */
function set(names: readonly string[]): Readonly<Record<string, object>> {
  return Object.fromEntries(names.map((name) => [name, {}]));
}

/** Returns the `config` section of an image's configuration file. */
export function writeConfiguration(image: Configuration): object {
  return {
    Cmd: image.command ?? null,
    Entrypoint: image.entrypoint ?? null,
    Env: image.env ?? null,
    WorkingDir: image.workingDir ?? '',
    User: image.user ?? '',
    Labels: image.labels ?? null,
    ...(image.exposedPorts && { ExposedPorts: set(image.exposedPorts) }),
    ...(image.volumes && { Volumes: set(image.volumes) }),
    ...(image.stopSignal && { StopSignal: image.stopSignal }),
    ...(image.healthcheck && { Healthcheck: image.healthcheck }),
    ...(image.onBuild && { OnBuild: image.onBuild }),
    ...(image.shell && { Shell: image.shell }),
  };
}

/** Parses a configuration written by `writeConfiguration` or a real engine. Missing or malformed fields are skipped. */
export function readConfiguration(value: unknown): Configuration {
  const config = fields(value);
  const text = (name: string) => (typeof config[name] === 'string' ? config[name] : '');
  const found = {
    entrypoint: stringsInArray(config.Entrypoint),
    command: stringsInArray(config.Cmd),
    env: stringsInArray(config.Env),
    workingDir: text('WorkingDir'),
    user: text('User'),
    labels: Object.fromEntries(Object.entries(fields(config.Labels)).map(([name, label]) => [name, String(label)])),
    exposedPorts: Object.keys(fields(config.ExposedPorts)),
    volumes: Object.keys(fields(config.Volumes)),
    stopSignal: text('StopSignal'),
    healthcheck: readHealthcheck(config.Healthcheck),
    onBuild: stringsInArray(config.OnBuild),
    shell: stringsInArray(config.Shell),
  } satisfies { readonly [Part in keyof Configuration]-?: unknown };
  const isEmpty = (part: unknown) => part === undefined || Object.keys(Object(part)).length === 0;
  return Object.fromEntries(Object.entries(found).filter(([, part]) => !isEmpty(part)));
}

function readHealthcheck(value: unknown): HealthConfig | undefined {
  const check = fields(value);
  const test = stringsInArray(check.Test);
  if (test.length === 0) return undefined;
  const numbers = ['Interval', 'Timeout', 'StartPeriod', 'StartInterval', 'Retries'].filter((name) =>
    Number.isSafeInteger(check[name]),
  );
  return { Test: test, ...Object.fromEntries(numbers.map((name) => [name, check[name]])) };
}

/** Returns an image with the same behaviour and a different configuration. */
export function withConfiguration(image: ImageDefinition, configuration: Configuration): ImageDefinition {
  const own: Partial<ImageDefinition> = { ...image };
  for (const part of parts) delete own[part as keyof typeof own];
  return { ...(own as ImageDefinition), ...configuration };
}

function fields(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Record<string, unknown>) : {};
}

export function stringsInArray(value: unknown): readonly string[] {
  return Array.isArray(value) ? value.filter((item): item is string => typeof item === 'string') : [];
}

const tcpPort = /^\d+(?:\/tcp)?$/;

/** Returns the numbers of the TCP ports among exposed ports such as `80/tcp`. */
export const tcpPortsIn = (exposed: readonly string[]): number[] =>
  exposed.filter((port) => tcpPort.test(port)).map((port) => Number.parseInt(port, 10));
