import { describe, expect, it } from 'vitest';
import type { Service } from '../../api';
import type { EngineClient } from '../../client/engine-client';
import { managerImageLimits, readManagerImages } from './manager-images';

const digest = (letter: string) => `sha256:${letter.repeat(64)}`;
const image = (Id: string, RepoTags: string[], RepoDigests: string[] = []) => ({ Id, RepoTags, RepoDigests });
const Config = {
  ExposedPorts: { '80/tcp': {} },
  Env: ['API_TOKEN=hunter2hunter2'],
  Cmd: ['serve', 'hunter2hunter2'],
  Labels: { team: 'shop' },
};

/** The engine fails to inspect the image with the ID `gone`. */
function read(listed: readonly object[], used: readonly string[], onlyUsed = false) {
  const inspect = async (id: string) => (id === 'gone' ? Promise.reject(new Error('No such image')) : { Config });
  const client = { images: { list: async () => listed, inspect } } as unknown as EngineClient;
  const services = used.map((Image) => ({ Spec: { TaskTemplate: { ContainerSpec: { Image } } } }) as Service);
  return readManagerImages(client, services, { onlyUsed });
}
const namesOf = async (...args: Parameters<typeof read>) => (await read(...args)).map(({ name }) => name);

describe('the images of a manager', () => {
  const listed = [image('1', ['other:1']), image('2', ['api:1']), image('3', ['api:2'])];

  it('have their ports, but no credential or label', async () => {
    const [record] = await read([image('1', ['api:1'])], []);

    expect(record).toMatchObject({ name: 'api:1', source: 'manager', config: { ExposedPorts: { '80/tcp': {} } } });
    expect(JSON.stringify(record)).not.toMatch(/hunter2|team/);
  });

  it('start with those that services run, and then their other tags', async () => {
    expect(await namesOf(listed, ['api:2'])).toEqual(['api:2', 'api:1', 'other:1']);
    expect(await namesOf(listed, ['api:2'], true)).toEqual(['api:2']);
  });

  it('count as used by their digest, if the service pins one', async () => {
    const pulled = [image('1', ['api:1'], [`api@${digest('a')}`]), image('2', [], [`api@${digest('b')}`])];
    expect(await read(pulled, [`api:1@${digest('b')}`], true)).toMatchObject([{ name: 'api:1', digest: digest('b') }]);
  });

  it('have one record for a tag and its digest', async () => {
    const records = await read([image('1', ['api:1'], [`api@${digest('a')}`])], []);
    expect(records).toMatchObject([{ name: 'api:1', digest: digest('a') }]);
  });

  it('lack only the image that can’t be read', async () => {
    expect(await namesOf([image('gone', ['a:1']), image('2', ['b:1'])], [])).toEqual(['b:1']);
  });

  it('keep a used image when there are too many', async () => {
    const many = Array.from({ length: managerImageLimits.images + 1 }, (_, id) => image(`${id}`, [`old:${id}`]));
    const names = await namesOf([...many, ...listed], ['api:2']);

    expect(names).toHaveLength(managerImageLimits.images);
    expect(names[0]).toBe('api:2');
  });
});
