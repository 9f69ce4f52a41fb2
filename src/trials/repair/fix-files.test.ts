import { expect, it } from 'vitest';
import { isSafeFix } from '../../stack/fixes/fix-all';
import { openProject } from '../../stack/project/open';
import { memoryDisk } from '../../stack/project/testing/memory-disk';
import { fixFiles } from './fix-files';

const text = 'services:\n  web:\n    image: nginx\n    cpus: 1\n    mem_limit: 1g\n';

async function fix(name: string, texts: Record<string, string>, realPath = async (path: string) => path) {
  const disk = { ...memoryDisk({ '.git/HEAD': '', ...texts }), realPath };
  const opened = await openProject({ files: [`/repo/${name}`] }, disk);
  return fixFiles(opened, { files: { disk, folder: '/repo', variablesOf: () => ({}) } }, isSafeFix);
}

it('each fix builds on the text of the one before', async () => {
  const [fixed] = await fix('stack.yml', { 'stack.yml': text });
  expect([fixed?.applied.length, /mem_limit|^ {4}cpus/m.test(fixed?.after ?? '')]).toEqual([2, false]);
});

it.each<[string, Record<string, string>]>([
  ['stack.yml.j2', { 'stack.yml.j2': text }],
  ['stack.yml', { 'stack.yml': text.replace('nginx', '"{{ image }}"') }],
  ['stack.yml', { 'stack.yml': text, 'go.sh': 'sed s/a/b/ stack.yml | docker stack deploy -c - shop' }],
])('the template %s of %j stays as it is', async (name, texts) => {
  expect(await fix(name, texts)).toEqual([]);
});

it('a file that links out of its repository stays as it is', async () => {
  expect(await fix('stack.yml', { 'stack.yml': text }, async (path) => path.replace('/repo/', '/other/'))).toEqual([]);
});
