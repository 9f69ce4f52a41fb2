import { csvFields } from '../../../formats/csv';
import { parseDuration } from '../../../formats/duration';
import { parseGoBool, parseGoFloat, parseGoInt, parseGoUint } from '../../../formats/go-numbers';
import { parseServicePorts } from '../../../formats/ports';
import { parseCpus, parseSize } from '../../../formats/size';
import { splitWords } from '../../../formats/words';
import { parsePrefix } from '../../../simulation/network/ipam/prefix';
import type { Flag } from '../command';
import { parseGpuRequest } from './gpus';
import { listCheck, splitOnce } from './lists';
import { parseMount } from './mount';
import { parseNetwork } from './network';
import { parseReference } from './references';
import { parseExternalAuthority, parseListenAddress, parseUlimit, readPem } from './swarm-values';

/** The environment, working directory and file access needed to parse some flag values. */
export interface FlagPlace {
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** Reads a text file. */
  readText(path: string): Promise<string>;
}

/**
 * Parses a flag's argument into one or more values, according to the flag's type. Throws with Docker's error message.
 */
export async function parseFlagValues(command: string, flag: Flag, text: string, place: FlagPlace): Promise<unknown[]> {
  switch (flag.type) {
    case undefined:
      return [parseGoBool(text)];
    case 'int':
      return [parseGoInt(text)];
    case 'uint':
      return [parseGoUint(text)];
    case 'uint16':
      return [parseGoUint(text, 16)];
    case 'uint32':
      return [parseGoUint(text, 32)];
    case 'float':
      return [parseGoFloat(text)];
    case 'decimal':
      return [parseCpus(text)];
    case 'bytes':
      return [flag.name === 'memory-swap' && text === '-1' ? -1 : parseSize(text)];
    case 'duration':
      return [duration(command, flag.name, text)];
    case 'filter':
      return text === '' ? [] : [filter(text)];
    case 'strings':
      return text === '' ? [] : csvFields(text);
    case 'list': {
      const check = listCheck(command, flag.name);
      return [check ? check(text, place.env) : text];
    }
    case 'map':
      return [listCheck(command, flag.name)?.(text, place.env) ?? text];
    case 'stringToString':
      return csvFields(text).map((pair) => {
        if (!pair.includes('=')) throw new Error(`${pair} must be formatted as key=value`);
        return pair;
      });
    case 'mount':
      return [parseMount(text, place.cwd)];
    case 'network':
      return [parseNetwork(text)];
    case 'port':
      return parseServicePorts(text);
    case 'secret':
    case 'config':
      return [parseReference(flag.type, text)];
    case 'pref':
      return [preference(text)];
    case 'command':
      return [splitWords(text)];
    case 'credential-spec':
      return [credentialSpec(text)];
    case 'ulimit':
      return [parseUlimit(text)];
    case 'gpu-request':
      return [parseGpuRequest(text)];
    case 'ipNetSlice':
      return csvFields(text).map((subnet) => {
        if (!parsePrefix(subnet.trim())) throw new Error(`invalid string being converted to CIDR: ${subnet}`);
        return subnet.trim();
      });
    case 'node-addr':
      return [parseListenAddress(text)];
    case 'external-ca':
      return [await parseExternalAuthority(text, place)];
    case 'pem-file':
      return [await readPem(text, place)];
    case 'string':
    case 'stringArray':
      return [text];
  }
}

function duration(command: string, flag: string, text: string): number {
  const value = parseDuration(text);
  if (value < 0 && command.startsWith('service') && flag.startsWith('health-')) {
    throw new Error('duration cannot be negative');
  }
  return value;
}

function filter(text: string): readonly [string, string] {
  const [name, value] = splitOnce(text, '=');
  if (value === undefined) throw new Error('bad format of filter (expected name=value)');
  return [name.trim().toLowerCase(), value.trim()];
}

function preference(text: string): { readonly Spread: { readonly SpreadDescriptor: string } } {
  const [strategy, by] = splitOnce(text, '=');
  if (by === undefined || strategy === '') {
    throw new Error('placement preference must be of the format "<strategy>=<arg>"');
  }
  if (strategy !== 'spread') throw new Error(`unsupported placement preference ${strategy} (only spread is supported)`);
  return { Spread: { SpreadDescriptor: by } };
}

function credentialSpec(text: string): Readonly<Record<string, string>> {
  const [, kind, value = ''] = /^(config|file|registry):\/\/(.*)$/s.exec(text) ?? [];
  if (kind === undefined && text !== '') {
    throw new Error('invalid credential spec: value must be prefixed with "config://", "file://", or "registry://"');
  }
  return kind === undefined ? {} : { [kind[0]!.toUpperCase() + kind.slice(1)]: value };
}
