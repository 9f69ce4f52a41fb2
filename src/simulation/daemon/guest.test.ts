// These tests start with no guests (imitated servers) registered.
import { expect, it } from 'vitest';
import { Lab } from '../engine/testing/lab';
import { addGuest, guestNamed } from './installed-guests';

async function labWith(...images: string[]) {
  const lab = await Lab.create({ nodes: 1 });
  const networks = [await lab.network('back')];
  for (const Image of images)
    await lab.service(Image.replace(/.*\//, ''), { Image, Env: ['POSTGRES_PASSWORD=word'] }, { networks });
  await lab.service('client', { Image: 'alpine', Args: ['sleep', '1d'] }, { networks });
  await lab.run(60);
  const client = await lab.container('client');
  return { lab, run: (line: string) => lab.exec(client, ['sh', '-c', line]) };
}

it('without imitated servers, containers still run and open the ports listed in the image catalogue', async () => {
  expect(guestNamed('nginx')).toBeUndefined();
  const ports = { nginx: 80, postgres: 5432, registry: 5000 };
  const { lab, run } = await labWith(...Object.keys(ports));
  for (const [name, port] of Object.entries(ports)) {
    expect(await lab.states(name)).toEqual(['running']);
    expect(await run(`nc -z ${name} ${port} && ! nc -z ${name} 81`)).toMatchObject({ exitCode: 0 });
  }
});

it('addGuest alone is enough to add an imitated server for an image', async () => {
  const server = { listens: (port: number) => port === 7000, answer: () => ({ status: 200, body: 'hello' }) };
  addGuest({ servers: { greeter: { images: ['acme/greeter'], open: () => server } } });
  const { run } = await labWith('acme/greeter');
  expect(await run('wget -qO- greeter:7000')).toEqual({ output: 'hello', exitCode: 0 });
});
