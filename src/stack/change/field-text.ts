// Words the changed settings of a service.
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import type { FieldChange } from '../compare/compare-stack';
import type { ShownChange } from './shown-changes';
import { showFields } from './shown-changes';

export const describeFields = (fields: readonly FieldChange[]): Message[] =>
  showFields(fields).map((change) => changeText(change));

/** Words a change, such as `deploy.replicas: 2 → 3` or "joins the network back". */
export function changeText({ path, before, after, renewed, file }: ShownChange, name = path.join('.')): Message {
  if (renewed !== undefined) return say('{0}: new contents in {1}', name, renewed);
  if (file && before && after) return say('{0} has changed: {1} → {2}', file, before, after);

  const [key, network] = path;
  if (key === 'networks' && network !== undefined && path.length === 2) {
    if (before === undefined && after === '') return say('joins the network {0}', network);
    if (after === undefined && before === '') return say('leaves the network {0}', network);
  }

  if (before === undefined && after === undefined)
    return say('{0} (another order, or a value that no stack file can set)', name);

  const value = after || before || '(empty)';
  const setting = nameSetting(path, name, value);
  if (before === undefined) return say('gets {0}', [setting]);
  if (after === undefined) return say('loses {0}', [setting]);
  if (before === after) return say('gets a new value for {0} {1}', name, value);
  return say('{0}: {1} → {2}', name, before || '(empty)', after || '(empty)');
}

function nameSetting([key, ...rest]: FieldChange['path'], name: string, value: string): Message {
  const [network = '', option] = rest;
  if (key === 'networks' && option === 'aliases') return say('the alias {0} on the network {1}', value, network);
  if (key === 'environment' && rest.length > 0) return say('the variable {0}={1}', rest.join('.'), value);

  return say('the setting {0}: {1}', name, value);
}
