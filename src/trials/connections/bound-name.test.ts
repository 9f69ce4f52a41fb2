import { expect, it } from 'vitest';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { connectionsOfStacks } from '../analysis/testing/loaded';
import { stackOf } from './testing/stacks';

const inShell = (line: string) => ({ command: ['sh', '-c', line] });

it('the published port of any server fails if its flags bind that port to its host name', async () => {
  const cases: Record<string, readonly [settings: object, expected: string]> = {
    flags: [{ command: 'serve --host web --port 8000' }, 'fails'],
    address: [{ command: 'serve -b web:8000' }, 'fails'],
    variable: [inShell('migrate && serve --host $HOSTNAME --port 8000'), 'fails'],
    lookup: [inShell('serve --bind $(hostname -i):8000'), 'fails'],
    unexpanded: [{ command: ['serve', '--host', '$HOSTNAME', '--port', '8000'] }, 'sound'],
    replaced: [{ ...inShell('serve --host $HOSTNAME --port 8000'), environment: { HOSTNAME: '0.0.0.0' } }, 'sound'],
    everywhere: [{ command: 'serve --host 0.0.0.0 --port 8000' }, 'sound'],
    both: [{ command: 'serve -b web:8000 -b 0.0.0.0:8000' }, 'sound'],
    other: [{ command: 'serve --host web --port 9000' }, 'sound'],
    client: [inShell('wait-for --host web --port 8000 & serve'), 'sound'],
    portless: [{ command: 'serve --bind web' }, 'doubt'],
    setting: [{ environment: { HOST: 'web' } }, 'doubt'],
  };
  const services = Object.entries(cases).map(([name, [settings]], at) => [
    name,
    { image: 'acme/app', hostname: 'web', ports: [`${8001 + at}:8000`], ...settings },
  ]);

  const { connections } = await connectionsOfStacks([
    { stack: 's', ...stackOf(Object.fromEntries(services)), host: nodeTimers },
  ]);

  for (const [name, [, expected]] of Object.entries(cases)) {
    const port = connections.find(({ kind, service }) => kind === 'port' && service === `s_${name}`);
    const isNamed = port?.cause?.text.includes('its host name');
    expect.soft(port?.result === 'fails' ? 'fails' : isNamed ? 'doubt' : port && 'sound', name).toBe(expected);
  }
});
