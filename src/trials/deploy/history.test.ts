import fs from 'node:fs';
import { expect, it } from 'vitest';
import { History } from './history';

const [sound] = JSON.parse(fs.readFileSync(`${__dirname}/testing/saved-1.json`, 'utf8')).states;

function listStates(state: unknown) {
  const read = async () => JSON.stringify({ version: 1, stack: 'sample', states: [state] });
  return new History({ path: 'sample.json', read, write: async () => {} }, 'sample').list();
}

it.each([
  { number: 1.5 },
  { time: 0 },
  { status: 'done' },
  { networks: 'edge' },
  { running: {} },
  { running: [null] },
  { running: [{ TaskTemplate: {} }] },
  { running: [{ Name: 'sample_db' }] },
  { written: [{}] },
  { created: [{ kind: 'networks' }] },
  { created: [{ kind: 'volumes', name: 'sample_rows' }] },
])('a saved state with %j is damaged, so no rollback uses it', async (damage) => {
  expect(await listStates(sound)).toEqual([sound]);
  await expect(listStates({ ...sound, ...damage })).rejects.toThrow('sample.json is damaged');
});
