import { expect, it } from 'vitest';
import { findNodeBehind } from './node-name';

it.each<[string, string, string | undefined, string[]?]>([
  ['wget store', "wget: bad address 'store:9000'", 'store'],
  ['pg_isready -h store', 'store:5432 - no response', 'store'],
  ['nc -z store 22', '', 'store'],
  ['getent hosts $NODE', '', 'store', ['NODE={{.Node.Hostname}}']],
  ['exit 1', '', undefined, ['NODE={{.Node.Hostname}}']],
  ['wget other', "wget: bad address 'other'", undefined],
  ['app store', 'cannot open the store', undefined],
])('%s, which says %j, has called the node %s', (script, output, expected, Env) => {
  const container = { Image: 'alpine', Command: ['sh', '-c', script], Env };
  expect(findNodeBehind(container, { reason: 'exit', exitCode: 1, output, message: '' }, ['store'])).toBe(expected);
});
