import { csvFields } from '../../../formats/csv';
import { parseGoInt } from '../../../formats/go-numbers';
import { strconvError } from '../../../formats/template/literals';
import { splitOnce } from './lists';

/** A parsed `--network` value: a network's name, with optional endpoint settings. */
export interface NetworkOption {
  readonly target: string;
  readonly aliases?: readonly string[];
  readonly driverOptions?: Readonly<Record<string, string>>;
  readonly ipv4?: string;
  readonly ipv6?: string;
  readonly mac?: string;
  readonly linkLocal?: readonly string[];
  readonly gatewayPriority?: number;
}

/** Parses a `--network` value such as `web` or `name=web,alias=db`. Throws with Docker's error message. */
export function parseNetwork(text: string): NetworkOption {
  if (!/\w+=\w+/.test(text)) return { target: text };
  let target = '';
  const aliases: string[] = [];
  const linkLocal: string[] = [];
  const driverOptions: Record<string, string> = {};
  let single: Partial<NetworkOption> = {};
  for (const field of csvFields(text)) {
    const [word, given] = splitOnce(field.toLowerCase(), '=');
    if (given === undefined || word === '') throw new Error(`invalid field ${field}`);
    const value = given.trim();
    const key = word.trim();
    if (key === 'name') target = value;
    else if (key === 'alias') aliases.push(value);
    else if (key === 'ip') single = { ...single, ipv4: value };
    else if (key === 'ip6') single = { ...single, ipv6: value };
    else if (key === 'mac-address') single = { ...single, mac: value };
    else if (key === 'link-local-ip') linkLocal.push(value);
    else if (key === 'driver-opt') {
      const [name, option] = splitOnce(value, '=');
      if (option === undefined || name === '') throw new Error('invalid key value pair format in driver options');
      driverOptions[name.trim()] = option.trim();
    } else if (key === 'gw-priority') single = { ...single, gatewayPriority: priority(value) };
    else throw new Error(`invalid field key ${key}`);
  }
  if (target === '') throw new Error('network name/id is not specified');
  return {
    target,
    aliases,
    ...single,
    ...(linkLocal.length > 0 && { linkLocal }),
    ...(Object.keys(driverOptions).length > 0 && { driverOptions }),
  };
}

function priority(value: string): number {
  try {
    return parseGoInt(value, 64, true);
  } catch (error) {
    const why = (error as Error).message.replace(strconvError('ParseInt', value, ''), '');
    throw new Error(`invalid gw-priority (${value}): ${why}`);
  }
}
