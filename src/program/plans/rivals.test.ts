// Plans folders whose stacks Docker would refuse, alone or together.
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { connections } from '../connections/command';
import { plan } from '../plan';
import { catchOutput } from '../testing/testbed';

let top: string;
const write = (name: string, text: string) => fs.writeFileSync(path.join(top, name), text);
const site = '# A site\nservices:\n  web:\n    image: nginx\n    ports: ["80:80"]\n';

beforeEach(() => {
  top = folderWith({});
  write('one-stack.yml', site);
  write('two-stack.yml', site.replace('web', 'app'));
});
afterEach(() => {
  vi.restoreAllMocks();
});

async function run(command: (args: string[]) => Promise<number>, ...args: string[]) {
  const lines: string[] = [];
  const note = (text: string) => void lines.push(text);
  catchOutput(note, note);
  return { status: await command([top, ...args]), out: lines.join('') };
}

const deployBoth = () =>
  write('go.sh', 'docker stack deploy -c one-stack.yml one\ndocker stack deploy -c two-stack.yml two\n');

it('doubts a clash of ports until the repository deploys both stacks', async () => {
  expect(await run(plan)).toEqual({ status: 0, out: expect.stringContaining('doesn’t know whether you deploy both') });
  expect((await run(plan, '--fail-on=doubt')).status).toBe(1);

  deployBoth();
  expect(await run(plan)).toEqual({ status: 1, out: expect.stringContaining("port '80' is already in use") });
});

it('points to the line that Docker refuses', async () => {
  deployBoth();
  write('three-stack.yml', site.replace('ports', 'prots'));
  const { out } = await run(connections);

  expect(out).toContain('two-stack.yml:5');
  expect(out).toMatch(/three-stack\.yml:[35]/);
});

it('reports a name that two stacks share only if they may run together', async () => {
  const stack = (port: number) =>
    JSON.stringify({
      services: {
        web: { image: 'nginx', ports: [`${port}:80`], networks: ['edge'] },
        app: {
          image: `acme/app${port}`,
          environment: { WEB_URL: 'http://web' },
          networks: ['edge'],
          deploy: { replicas: 1 },
        },
      },
      networks: { edge: { external: true } },
    });
  const sharedName = /also has the name "web"|Several services have the name web/;

  write('one-stack.yml', stack(80));
  write('two-stack.yml', stack(80));
  const { status, out } = await run(plan);
  expect([status, sharedName.test(out)]).toEqual([0, false]);

  write('two-stack.yml', stack(81));
  expect((await run(plan)).out).toMatch(sharedName);
});
