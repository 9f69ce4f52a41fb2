import { attempt } from '../../../api/errors';
import { parseGoUint } from '../../../formats/go-numbers';
import { parseReference } from '../../../formats/reference';
import { parseSize } from '../../../formats/size';
import { goQuote } from '../../../formats/template/literals';
import { formatAddress, parseAddress } from '../../../simulation/network/ipam/prefix';

/** Validates one value of a list flag and returns its normalized form. Throws with Docker's error message. */
export type ListCheck = (value: string, env: Readonly<Record<string, string>>) => unknown;

/** Splits a string at the first separator. The second part is undefined if there is no separator. */
export function splitOnce(text: string, separator: string): readonly [string, string | undefined] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + separator.length)];
}

function address(value: string): string {
  const found = parseAddress(value.trim());
  if (!found) throw new Error(`IP address is not correctly formatted: ${value}`);
  return formatAddress(found.family, found.value);
}

function searchDomain(value: string): string {
  const domain = value.replace(/^ +| +$/g, '');
  if (domain === '.') return domain;
  const pattern = /^((?:[a-z0-9]|[a-z0-9][a-z0-9-]*[a-z0-9])(?:\.(?:[a-z0-9]|[a-z0-9][a-z0-9-]*[a-z0-9]))*)\.?\s*$/i;
  const name = /[a-z]/i.test(domain) ? pattern.exec(domain)?.[1] : undefined;
  if (name === undefined || name.length >= 255) throw new Error(`${domain} is not a valid domain`);
  return name;
}

function label(value: string): string {
  const name = splitOnce(value, '=')[0].replace(/^[ \t]+/, '');
  if (name === '') throw new Error(`invalid label '${value}': empty name`);
  if (/[ \t]/.test(name)) throw new Error(`label '${name}' contains whitespaces`);
  return value;
}

/** Validates a `NAME=value` variable. A bare name takes its value from the environment. */
const variable: ListCheck = (value, env) => {
  const [name, given] = splitOnce(value, '=');
  if (name === '') throw new Error(`invalid environment variable: ${value}`);
  return given === undefined && Object.hasOwn(env, name) ? `${name}=${env[name]}` : value;
};

function extraHost(value: string): string {
  const [name, rest] = value.includes('=') ? splitOnce(value, '=') : splitOnce(value, ':');
  if (rest === undefined || name === '' || name.includes(':')) {
    throw new Error(`bad format for add-host: ${goQuote(value)}`);
  }
  const place = /^\[.+\]$/.test(rest) ? rest.slice(1, -1) : rest;
  if (place !== 'host-gateway' && !parseAddress(place.trim())) {
    throw new Error(`invalid IP address in add-host: ${goQuote(place)}`);
  }
  return `${name}:${place}`;
}

function link(value: string): string {
  if (value === '') throw new Error('empty string specified for links');
  if (value.split(':').length > 2) throw new Error(`bad format for links: ${value}`);
  return value;
}

function stream(value: string): string {
  const name = value.toLowerCase();
  if (!['stdin', 'stdout', 'stderr'].includes(name)) throw new Error('valid streams are STDIN, STDOUT and STDERR');
  return name;
}

function deviceRule(value: string): string {
  if (!/^[acb] (\d+|\*):(\d+|\*) [rwm]{1,3}$/.test(value)) throw new Error(`invalid device cgroup format '${value}'`);
  return value;
}

function devicePath(value: string): readonly [string, string] {
  const [path, rest] = splitOnce(value, ':');
  if (rest === undefined || path === '') throw new Error(`bad format: ${value}`);
  if (!path.startsWith('/dev/')) throw new Error(`bad format for device path: ${value}`);
  return [path, rest];
}

function deviceWeight(value: string) {
  const [Path, rest] = devicePath(value);
  const Weight = attempt(() => parseGoUint(rest, 16, true));
  if (Weight === undefined || (Weight > 0 && (Weight < 10 || Weight > 1000))) {
    throw new Error(`invalid weight for device: ${value}`);
  }
  return { Path, Weight };
}

function deviceBytes(value: string) {
  const [Path, rest] = devicePath(value);
  const Rate = attempt(() => parseSize(rest));
  if (Rate !== undefined) return { Path, Rate };
  throw new Error(
    `invalid rate for device: ${value}. The correct format is <device-path>:<number>[<unit>]. Number must be a positive integer. Unit is optional and can be kb, mb, or gb`,
  );
}

function deviceOperations(value: string) {
  const [Path, rest] = devicePath(value);
  const Rate = attempt(() => parseGoUint(rest, 64, true));
  if (Rate !== undefined) return { Path, Rate };
  throw new Error(
    `invalid rate for device: ${value}. The correct format is <device-path>:<number>. Number must be a positive integer`,
  );
}

function kernelSetting(value: string): string {
  const [name, given] = splitOnce(value, '=');
  const allowed = /^(kernel\.(msgmax|msgmnb|msgmni|sem|shmall|shmmax|shmmni|shm_rmid_forced)$|net\.|fs\.mqueue\.)/;
  if (given === undefined || !allowed.test(name)) throw new Error(`sysctl '${value}' is not allowed`);
  return value;
}

function genericResource(value: string): string {
  if (!value.includes('=')) throw new Error(`invalid generic-resource format \`${value}\` expected \`name=value\``);
  return value;
}

function imageName(value: string): string {
  parseReference(value);
  return value;
}

const checks: Readonly<Record<string, ListCheck>> = {
  tag: imageName,
  dns: address,
  'dns-search': searchDomain,
  env: variable,
  label,
  'container-label': label,
  'add-host': extraHost,
  host: extraHost,
  'generic-resource': genericResource,
  link,
  attach: stream,
  'device-cgroup-rule': deviceRule,
  'blkio-weight-device': deviceWeight,
  'device-read-bps': deviceBytes,
  'device-write-bps': deviceBytes,
  'device-read-iops': deviceOperations,
  'device-write-iops': deviceOperations,
  'build-arg': variable,
};

/**
 * Returns the validator for a list flag's values. An update's `--x-add` is validated like `--x`, and `--x-rm` isn't
 * validated.
 */
export function listCheck(command: string, flag: string): ListCheck | undefined {
  if (command === '') return undefined;
  if (flag === 'log-opt' && command.startsWith('service')) return variable;
  if (flag === 'sysctl' && !command.startsWith('service')) return kernelSetting;
  if (command === 'node update') return undefined;
  return checks[flag.replace(/-add$/, '')];
}
