import { expect, it } from 'vitest';
import { settingList } from '../../formats/proxies/known-settings';
import { examplesOf } from './requests';

it.each([
  '^/api/v[0-9]+/(users|orders)(/.*)?$',
  String.raw`^(?<name>[^.]+)\.shop\.test$`,
  String.raw`\.(?:php|phar)$`,
  String.raw`^/(?!admin)[A-F]{3,5}/\d{2}$`,
])('builds texts that match %s', (pattern) => {
  const examples = examplesOf(pattern);
  expect(examples).not.toEqual([]);
  for (const example of examples) expect(example).toMatch(new RegExp(pattern));
});

it('keeps the example of a huge repetition short', () => {
  expect(examplesOf('((a{999999}){999999}){999999}')[0]).toHaveLength(200);
});

it('knows a setting only with the values that its list allows', () => {
  const isListed = settingList('log.* {read,write}.timeout=TIME mode=http');

  expect([isListed('log.level', 'x'), isListed('write.timeout', '1m30s'), isListed('mode', 'http')]).not.toContain(
    false,
  );
  expect([isListed('logs'), isListed('read.timeout', '1ms'), isListed('mode', 'https')]).not.toContain(true);
});
