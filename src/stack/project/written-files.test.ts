import { expect, it } from 'vitest';
import { memoryDisk } from './testing/memory-disk';
import { writtenByScripts } from './written-files';

it.each([
  ['envsubst <"$HERE/conf/in.json" >"$HERE/conf/a.json"', true],
  ['render | tee ./conf/a.json', true],
  ['curl -o a.json "$URL"', true],
  ['render > other/a.json', false],
  ['render > data.json', false],
  ['render < conf/a.json', false],
  ['render > "$NAME.json"', false],
  ['# render > conf/a.json', false],
  ['Note:\n> conf/a.json has the settings', false],
])('the script %j writes conf/a.json: %s', async (script, expected) => {
  const isWritten = writtenByScripts('/repo', ['/repo/go.sh'], memoryDisk({ 'go.sh': script }));
  expect(await isWritten('/repo/shop/conf/a.json')).toBe(expected);
});
