import { expect, it } from 'vitest';
import { readTypedNetwork } from './typed-network';

it('reads flags before and after the name, with overlay as the default driver', async () => {
  const typed = await readTypedNetwork('--internal back --subnet 10.9.0.0/24 -o encrypted');
  expect(typed?.request).toMatchObject({
    Name: 'back',
    Driver: 'overlay',
    Internal: true,
    IPAM: { Config: [{ Subnet: '10.9.0.0/24' }] },
    Options: { encrypted: '' },
  });
  expect(typed?.command.text).toBe(
    'docker network create --driver overlay --internal back --subnet 10.9.0.0/24 -o encrypted',
  );
});

it('reads a pasted command, and leaves a bare name to the form', async () => {
  expect((await readTypedNetwork('docker network create -d bridge own'))?.request.Driver).toBe('bridge');
  expect(await readTypedNetwork('back-end')).toBeUndefined();
});

it.each([
  ['back --intrnal', 'unknown flag: --intrnal'],
  ['--internal', 'Type one name'],
  ['one two --internal', 'Type one name'],
  ['back --subnet $NET', 'can’t evaluate'],
])('refuses %s', (text, message) => expect(readTypedNetwork(text)).rejects.toThrow(message));
