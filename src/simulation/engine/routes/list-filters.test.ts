import { expect, it } from 'vitest';
import { Lab } from '../testing/lab';

it('API-11: a volume prune with the filter label! keeps the volumes that have that label', async () => {
  const lab = await Lab.create({ nodes: 1 });
  await lab.must('POST', '/volumes/create', { Name: 'kept', Labels: { keep: '' } });
  await lab.must('POST', '/volumes/create', { Name: 'gone', Labels: { other: '' } });
  const filters = encodeURIComponent(JSON.stringify({ all: ['1'], 'label!': ['keep'] }));
  expect((await lab.must('POST', `/volumes/prune?filters=${filters}`)).VolumesDeleted).toEqual(['gone']);
});

it('an image search with limit=0 is unlimited in Docker 28, and is refused by 20.10', async () => {
  const path = '/images/search?term=nginx&limit=0';
  const found = await (await Lab.create({ nodes: 1 })).get(path);
  expect(found.map(({ name }: { name: string }) => name)).toContain('nginx');
  const old = await Lab.create({ nodes: 1, profile: '20.10', registry: 'any' });
  expect(await old.ask('GET', path)).toMatchObject({ status: 400 });
});

it('API-22: the node filters role and membership ignore case', async () => {
  const lab = await Lab.create({ nodes: 2 });
  const filters = encodeURIComponent(JSON.stringify({ role: ['Manager'], membership: ['Accepted'] }));
  expect(await lab.get(`/nodes?filters=${filters}`)).toMatchObject([{ Spec: { Role: 'manager' } }]);
});

it('API-24: looking up a name is case-sensitive for a service, but not for a secret', async () => {
  const lab = await Lab.create({ nodes: 1 });
  await lab.service('Web', { Image: 'nginx' });
  await lab.must('POST', '/secrets/create', { Name: 'Key', Data: 'YQ==' });
  expect((await lab.ask('DELETE', '/services/web')).status).toBe(404);
  expect((await lab.get('/services/Web')).Spec.Name).toBe('Web');
  expect((await lab.get('/secrets/key')).Spec.Name).toBe('Key');
});
