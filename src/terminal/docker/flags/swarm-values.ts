import { csvFields } from '../../../formats/csv';
import { parseGoInt } from '../../../formats/go-numbers';
import { splitOnce } from './lists';
import type { FlagPlace } from './values';

/**
 * Normalizes a listen address to `host:port`, filling in missing parts from 0.0.0.0:2377. Throws with Docker's error
 * message.
 */
export function parseListenAddress(text: string): string {
  const address = text.replace(/^tcp:\/\//, '');
  if (address === '') return '0.0.0.0:2377';
  if (address.includes('://')) throw new Error(`invalid proto, expected tcp: ${text}`);
  const [, host = '', port = ''] = /^(\[[^\]]*\]|[^:]*)(?::([^:]*))?$/.exec(address) ?? [];
  if ((host === '' && port === '') || (port !== '' && !/^\d+$/.test(port))) {
    throw new Error(`invalid bind address format: ${text}`);
  }
  return `${host || '0.0.0.0'}:${port || '2377'}`;
}

export interface ExternalAuthority {
  readonly Protocol: string;
  readonly URL: string;
  readonly Options: Readonly<Record<string, string>>;
  readonly CACert: string;
}

/** Parses an `--external-ca` value such as `protocol=cfssl,url=https://...`. Throws with Docker's error message. */
export async function parseExternalAuthority(text: string, place: FlagPlace): Promise<ExternalAuthority> {
  const options: Record<string, string> = {};
  let protocol: string | undefined;
  let url: string | undefined;
  let certificate = '';
  for (const field of csvFields(text)) {
    const [key, value] = splitOnce(field, '=');
    if (value === undefined) throw new Error(`invalid field '${field}' must be a key=value pair`);
    const word = key.toLowerCase();
    if (word === 'protocol') {
      if (value.toLowerCase() !== 'cfssl') throw new Error(`unrecognized external CA protocol ${value}`);
      protocol = 'cfssl';
    } else if (word === 'url') url = value;
    else if (word === 'cacert') {
      certificate = await place.readText(value).catch((error: Error) => {
        throw new Error(`unable to read CA cert for external CA: ${error.message}`);
      });
      if (!isPem(certificate)) throw new Error('CA cert for external CA must be in PEM format');
    } else options[key] = value;
  }
  if (protocol === undefined) throw new Error('the external-ca option needs a protocol= parameter');
  if (url === undefined) throw new Error('the external-ca option needs a url= parameter');
  return { Protocol: protocol, URL: url, Options: options, CACert: certificate };
}

/** Reads a PEM file. Throws with Docker's error message if the file isn't in PEM format. */
export async function readPem(path: string, place: FlagPlace): Promise<string> {
  const text = await place.readText(path);
  if (!isPem(text)) throw new Error('file contents must be in PEM format');
  return text;
}

function isPem(text: string): boolean {
  return /-----BEGIN ([^-]+)-----[^-]*-----END \1-----/.test(text);
}

export interface Ulimit {
  readonly Name: string;
  readonly Hard: number;
  readonly Soft: number;
}

const limits = /^(core|cpu|data|fsize|locks|memlock|msgqueue|nice|nofile|nproc|rss|rtprio|rttime|sigpending|stack)$/;

/** Parses a `--ulimit` value such as `nofile=1024:2048`. Throws with Docker's error message. */
export function parseUlimit(text: string): Ulimit {
  const [name, value] = splitOnce(text, '=');
  if (value === undefined) throw new Error(`invalid ulimit argument: ${text}`);
  if (!limits.test(name)) throw new Error(`invalid ulimit type: ${name}`);
  const parts = value.split(':');
  if (parts.length > 2) {
    throw new Error(`too many limit value arguments - ${value}, can only have up to two, \`soft[:hard]\``);
  }
  const hardText = parts[1];
  const given = hardText === undefined ? undefined : parseGoInt(hardText, 64, true);
  const soft = parseGoInt(parts[0]!, 64, true);
  const hard = given ?? soft;
  const rule = 'ulimit soft limit must be less than or equal to hard limit';
  if (hard !== -1 && soft === -1) throw new Error(`${rule}: soft: -1 (unlimited), hard: ${hard}`);
  if (hard !== -1 && soft > hard) throw new Error(`${rule}: ${soft} > ${hard}`);
  return { Name: name, Hard: hard, Soft: soft };
}
