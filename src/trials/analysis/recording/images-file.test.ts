import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { decodeStrictText } from '../../../formats/text';
import { ProjectFileError } from '../../../stack/project/project-file';
import { SourceDocument } from '../../../stack/yaml/source';
import { creatingImagesFile, findImagesFile, imagesTextOf, saveRecords } from './images-file';
import { record, writableDisk } from './testing/disk';

const folder = '/repo';
const path = '/repo/images.yml';
const file = '/repo/swarmscope.yml';
const changes = new Map([['acme/shop:1', record('sha256:a')]]);

describe('the place of the images file', () => {
  const project = { root: folder, file, images: path };

  it("is the one that the user names, or else the project's", async () => {
    const { disk } = writableDisk({ 'images.yml': '' });
    expect(await findImagesFile({ project, folder, given: '/own.yml' }, disk)).toEqual({ path: '/own.yml' });
    expect(await findImagesFile({ project, folder }, disk)).toEqual({ path });
  });

  it("is a free name, which the project file doesn't know yet", async () => {
    expect(await findImagesFile({ folder }, writableDisk().disk)).toEqual({ path, unaware: file });
    expect((await findImagesFile({ folder }, writableDisk({ 'images.yml': '' }).disk)).path).toBe('/repo/images-2.yml');
  });

  it('is never outside the repository', async () => {
    const outside = { ...project, images: '/elsewhere/images.yml' };
    await expect(findImagesFile({ project: outside, folder }, writableDisk().disk)).rejects.toThrow("isn't written");
  });

  it('is no link to a missing file', async () => {
    const find = (kind: 'link' | 'file', files = {}) =>
      findImagesFile(
        { project, folder },
        { ...writableDisk(files).disk, list: async () => [{ name: 'images.yml', kind }] },
      );

    await expect(find('link')).rejects.toThrow("isn't written");
    expect(await find('link', { 'images.yml': '' })).toEqual({ path });
    expect(await find('file')).toEqual({ path });
  });
});

describe('a project that fails to open', () => {
  const problem = { place: { start: 0, end: 1 }, message: 'wrong' } as ProjectFileError['file']['problems'][number];
  const mistake = (images: string | undefined, problems = [problem]) =>
    new ProjectFileError({ path: file, document: new SourceDocument('a: 1'), images, problems });
  const failingOnce = (error: Error) => {
    const errors = [error];
    return async () => (errors.pop() ? Promise.reject(error) : 'open');
  };

  it('gets its missing images file', async () => {
    const { disk, textOf } = writableDisk();
    expect(await creatingImagesFile(failingOnce(mistake(path)), disk)).toBe('open');
    expect(textOf('images.yml')).toBe('');
  });

  it.each([
    ['another error', new Error('no access'), {}],
    ['no images file', mistake(undefined), {}],
    ['a second mistake', mistake(path, [problem, problem]), {}],
    ['an images file that exists', mistake(path), { 'images.yml': '# mine' }],
  ])('keeps its error with %s', async (_, error, files) => {
    await expect(creatingImagesFile(failingOnce(error), writableDisk(files).disk)).rejects.toBe(error);
  });
});

describe('saving records', () => {
  it.each([
    ['# Mine\nignore:   [a]\n', '# Mine\nignore:   [a]\nimages: images.yml\n'],
    ['{ignore: [a]}\n', expect.any(String)],
    ['ignore: [a]\nimages:\n', expect.any(String)],
  ])('names a new images file in the project file %j', async (text, expected) => {
    const { disk, textOf } = writableDisk({ 'swarmscope.yml': text });
    await saveRecords({ path, unaware: file }, changes, disk);

    expect(textOf('swarmscope.yml')).toEqual(expected);
    expect(parse(textOf('swarmscope.yml') ?? '')).toEqual({ ignore: ['a'], images: 'images.yml' });
    expect(await imagesTextOf(path, disk)).toContain('sha256:a');
  });

  it('keeps a file in JSON', async () => {
    const { disk, textOf } = writableDisk({ 'images.json': '{"images": []}' });
    await saveRecords({ path: '/repo/images.json' }, changes, disk);
    expect(JSON.parse(textOf('images.json') ?? '').recorded).toEqual(Object.fromEntries(changes));
  });

  const text = '# Mine\r\nimages: []\r\n';
  it.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a byte-order mark', Buffer.from(`\ufeff${text}`)],
    ['UTF-16 LE', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['UTF-16 BE', Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ])("keeps %s and Windows' line ends", async (_, before) => {
    const { disk } = writableDisk({ 'images.yml': before });
    await saveRecords({ path }, changes, disk);
    const after = await disk.read(path);

    expect(Buffer.from(after).subarray(0, before.length)).toEqual(before);
    expect(decodeStrictText(after)).toContain('digest: sha256:a\r\n');
  });

  it('leaves a damaged file as it is', async () => {
    const { disk, textOf } = writableDisk({ 'images.yml': '- [' });
    await expect(saveRecords({ path }, changes, disk)).rejects.toThrow('images.yml stays as it is');
    expect(textOf('images.yml')).toBe('- [');
  });
});

it('refuses to read an images file above the limit of values', async () => {
  const { disk } = writableDisk({ 'images.yml': `notes: [${'1,'.repeat(400_001)}]` });
  await expect(imagesTextOf(path, disk)).rejects.toThrow('images.yml: the file has more than 400,000');
});
