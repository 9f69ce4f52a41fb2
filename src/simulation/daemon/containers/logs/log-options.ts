import type { Labels } from '../../../../api';
import { parseGoBool, parseGoInt } from '../../../../formats/go-numbers';
import { parseSize } from '../../../../formats/size';
import { Template } from '../../../../formats/template';
import type { Container } from '../container';
import { logDriverOf } from '../host-config-view';
import type { LogConfig } from '../validation/check-log-config';

export function logOptionsOf({ hostConfig }: Container): Readonly<Record<string, string>> {
  return (hostConfig.LogConfig as LogConfig | undefined)?.Config ?? {};
}

/** Throws for invalid values of log options. The engine checks these when the container starts. */
export function checkLogOptions(container: Container, machine: string): void {
  const options = logOptionsOf(container);
  const driver = logDriverOf(container);
  const missing = driver === 'splunk' && ['splunk-url', 'splunk-token'].find((name) => !(name in options));
  if (missing) throw new Error(`splunk: ${missing} is expected`);
  // Unlike json-file, the `local` driver compresses by default.
  if (driver === 'local' && /^[01]$/.test(options['max-file'] ?? '') && parseGoBool(options.compress ?? 'true'))
    throw new Error('compression cannot be enabled when max file count is 1');
  if (driver === 'local' && options['max-size'] !== undefined) checkLocalSize(options['max-size']);
  if (Object.keys(options).length === 0 || driver !== 'json-file') return;
  const { 'max-size': size, 'max-file': count = '1', compress = 'false' } = options;
  if (size !== undefined && parseSize(size) === 0) throw new Error('max-size must be a positive number');
  const files = wholeNumber(count);
  if (files < 1) throw new Error('max-file cannot be less than 1');
  if (parseGoBool(compress) && (files === 1 || size === undefined))
    throw new Error('compress cannot be true when max-file is less than 2 or max-size is not set');
  logAttributes(container, machine);
}

function checkLocalSize(size: string): void {
  try {
    parseSize(size);
  } catch (error) {
    throw new Error(`invalid value for max-size: ${size}: ${(error as Error).message}`);
  }
}

function wholeNumber(text: string): number {
  try {
    return parseGoInt(text, 64, true);
  } catch (error) {
    throw new Error((error as Error).message.replace('ParseInt', 'Atoi'));
  }
}

/** Attributes that `docker logs --details` shows before each line. */
export const logAttributes = (container: Container, machine: string): Labels =>
  logDriverOf(container) === 'json-file' ? selectedLogAttributes(container, machine) : {};

/**
 * Returns the labels, variables and tag that a container's log options select. Throws if the tag is an invalid
 * template.
 */
export function selectedLogAttributes(container: Container, machine: string): Labels {
  const options = logOptionsOf(container);
  if (Object.keys(options).length === 0) return {};
  const { config, image } = container;
  const variables = (config.Env ?? []).filter((line) => line.includes('='));
  const chosen = {
    ...choose(config.Labels ?? {}, options.labels, options['labels-regex']),
    ...choose(Object.fromEntries(variables.map(nameAndValue)), options.env, options['env-regex']),
  };
  const tag = new Template(options.tag ?? '', { name: 'log-tag', missing: 'error', typeName: '*logger.Info' }).execute({
    ID: container.shortId,
    FullID: container.id,
    Name: container.name,
    Command: container.argv.join(' '),
    ImageID: image.id.replace('sha256:', '').slice(0, 12),
    ImageFullID: image.id,
    ImageName: config.Image ?? '',
    Hostname: machine,
    DaemonName: 'docker',
  });
  return tag === '' ? chosen : { ...chosen, tag };
}

function nameAndValue(line: string): [string, string] {
  const equals = line.indexOf('=');
  return [line.slice(0, equals), line.slice(equals + 1)];
}

function choose(all: Labels, names = '', pattern = ''): Labels {
  const wanted = names.split(',');
  const expression = pattern === '' ? undefined : new RegExp(pattern);
  return Object.fromEntries(
    Object.entries(all).filter(([name]) => wanted.includes(name) || (expression?.test(name) ?? false)),
  );
}

export function attributesText(attributes: Labels): string {
  const pairs = Object.entries(attributes).sort(([name], [other]) => (name < other ? -1 : 1));
  return `${pairs.map((pair) => pair.map(escaped).join('=')).join(',')} `;
}

function escaped(text: string): string {
  return new URLSearchParams([['', text]]).toString().slice(1).replaceAll('*', '%2A').replaceAll('%7E', '~');
}
