import { expect, it } from 'vitest';
import { english } from '../../formats/message';
import { describeFields } from './field-text';

it.each([
  ['networks.back', undefined, '', 'joins the network back'],
  ['networks.back', '', undefined, 'leaves the network back'],
  ['networks.back', undefined, 'x', 'gets the setting networks.back: x'],
  ['networks.back', 'x', undefined, 'loses the setting networks.back: x'],
  ['networks.back.aliases', undefined, 'db', 'gets the alias db on the network back'],
  ['networks.back.option', undefined, '', 'gets the setting networks.back.option: (empty)'],
  ['environment.A', 'x', undefined, 'loses the variable A=x'],
  ['environment', undefined, 'x', 'gets the setting environment: x'],
  ['user', 'x', 'x', 'gets a new value for user x'],
  ['user', '', 'x', 'user: (empty) → x'],
  ['user', 'x', '', 'user: x → (empty)'],
  ['user', undefined, undefined, 'user (another order, or a value that no stack file can set)'],
])('%s from %j to %j: %s', (path, old, now, text) => {
  const value = (given?: string) => (given === '' ? null : given);
  expect(describeFields([{ path: path.split('.'), old: value(old), new: value(now) }]).map(english)).toEqual([text]);
});
