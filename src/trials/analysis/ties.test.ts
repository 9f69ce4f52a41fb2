import { expect, it } from 'vitest';
import { openProject } from '../../stack/project/open';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import { readStacks } from './read-stacks';
import { divideIntoRounds } from './rounds';
import { findTiedNeighbours } from './ties';

type Files = Record<string, string>;

const file = (settings: string, network = '{}') =>
  `services: {web: {${settings}}}\nnetworks: {default: ${network}}\n# docker stack deploy`;
const joins = (name: string) => `{name: ${name}, external: true}`;
const published = 'image: nginx, ports: ["90:80"]';
const routed = 'image: nginx, deploy: {labels: [traefik.enable=true]}';
const traefik = 'image: "traefik:v3.6"';
const deploy = (name: string) => `docker stack deploy -c ${name}/stack.yml ${name}\n`;
const manual = (...names: string[]) => `\`\`\`sh\n${names.map(deploy).join('')}\`\`\`\n`;

async function findNames(texts: Files): Promise<string[]> {
  const disk = memoryDisk({ '.git/HEAD': '', ...texts });
  const opened = await openProject({ files: ['/repo/own/stack.yml'] }, disk);
  const { stacks, neighbours } = await readStacks(opened, {
    files: { disk, folder: '/repo', variablesOf: () => ({}) },
  });

  expect(neighbours).not.toEqual([]);
  const [round] = divideIntoRounds(stacks, neighbours);
  return findTiedNeighbours(stacks, round!.neighbours).map(({ stack }) => stack);
}

const samePort = { 'own/stack.yml': file(published), 'other/stack.yml': file(published) };

it.each<[string, Files, string[]]>([
  ['nothing deploys them', {}, []],
  ['a script deploys only the neighbour', { 'go.sh': deploy('other') }, []],
  ['two manuals deploy them', { 'a.md': manual('own'), 'b.md': manual('other') }, []],
  ['one manual deploys both', { 'a.md': manual('own', 'other') }, ['other']],
  ['two scripts deploy them', { 'a.sh': deploy('own'), 'b.sh': deploy('other') }, ['other']],
  ['the project file lists both', { 'swarmscope.yml': 'stacks: {own: {}, other: {}}' }, ['other']],
])('the tie of two stacks with one port if %s', async (_, more, expected) => {
  expect(await findNames({ ...samePort, ...more })).toEqual(expected);
});

it('a shared network ties a stack, and the stacks that it needs', async () => {
  const texts = {
    'own/stack.yml': file('image: nginx', joins('edge')),
    'peer/stack.yml': `${file('image: nginx', joins('edge'))}\nsecrets: {key: {external: true}}`,
    'keys/stack.yml': `${file('image: nginx')}\nsecrets: {key: {name: key, file: key}}`,
    'apart/stack.yml': file('image: nginx', joins('far')),
  };
  expect(await findNames(texts)).toEqual(['keys', 'peer']);
});

it.each([
  ['no labels', file('image: nginx'), []],
  ['labels, and no network of a proxy', file(routed), ['far', 'near']],
  ['labels, and the network of one proxy', file(routed, joins('edge')), ['far', 'near']],
])('the tied proxies of a stack with %s', async (_, own, expected) => {
  const proxies = { 'near/stack.yml': file(traefik, joins('edge')), 'far/stack.yml': file(traefik, joins('other')) };
  expect(await findNames({ 'own/stack.yml': own, ...proxies })).toEqual(expected);
});
