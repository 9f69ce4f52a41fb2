import { csvFields } from '../../../formats/csv';
import { parseGoInt } from '../../../formats/go-numbers';
import { strconvError } from '../../../formats/template/literals';
import { splitOnce } from './lists';

/** An entry of a container's `HostConfig.DeviceRequests`. */
export interface DeviceRequest {
  readonly Driver: string;
  readonly Count: number;
  readonly DeviceIDs: readonly string[] | null;
  readonly Capabilities: readonly (readonly string[])[];
  readonly Options: Readonly<Record<string, string>>;
}

/** Parses a `--gpus` value such as `all` or `device=0,driver=nvidia`. Throws with Docker's error message. */
export function parseGpuRequest(text: string): DeviceRequest {
  const seen = new Set<string>();
  let request: DeviceRequest = { Driver: '', Count: 0, DeviceIDs: null, Capabilities: [['gpu']], Options: {} };
  for (const field of csvFields(text)) {
    const [key, value] = splitOnce(field, '=');
    if (seen.has(key)) throw new Error(`gpu request key '${key}' can be specified only once`);
    seen.add(key);
    if (value === undefined || key === 'count') {
      seen.add('count');
      request = { ...request, Count: count(value ?? key) };
    } else if (key === 'driver') request = { ...request, Driver: value };
    else if (key === 'device') request = { ...request, DeviceIDs: value.split(',') };
    else if (key === 'capabilities') request = { ...request, Capabilities: [[...value.split(','), 'gpu']] };
    else if (key === 'options') {
      const options = csvFields(value).map((one) => [splitOnce(one, '=')[0], splitOnce(one, '=')[1] ?? ''] as const);
      request = { ...request, Options: Object.fromEntries(options) };
    } else throw new Error(`unexpected key '${key}' in '${field}'`);
  }
  return seen.has('count') || request.DeviceIDs ? request : { ...request, Count: 1 };
}

function count(text: string): number {
  if (text === 'all') return -1;
  try {
    return parseGoInt(text, 64, true);
  } catch (error) {
    const why = (error as Error).message.replace(strconvError('ParseInt', text, ''), '');
    throw new Error(`invalid count (${text}): value must be either "all" or an integer: ${why}`);
  }
}
