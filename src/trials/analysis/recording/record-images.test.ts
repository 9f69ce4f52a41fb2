import { describe, expect, it } from 'vitest';
import type { ImageRecord, RegistryQuestion } from '../../../client/registry/records';
import { english } from '../../../formats/message';
import type { RecordingInputs } from './record-images';
import { recordImages } from './record-images';
import { recordsIn, withRecords } from './records-text';
import { record, writableDisk } from './testing/disk';
import { recordingLines, recordingSummary } from './text';

interface Setup extends Partial<RecordingInputs> {
  readonly stack?: string;
  readonly before?: Readonly<Record<string, ImageRecord>>;
  /** The registry's record of each image, or its error. */
  readonly answers?: Readonly<Record<string, ImageRecord | string>>;
}

const stackOf = (services: object) => JSON.stringify({ services });
const nodes = [
  {
    ID: 'a',
    Spec: { Role: 'manager', Availability: 'active' },
    Status: { State: 'ready' },
    Description: { Hostname: 'pi', Platform: { OS: 'linux', Architecture: 'aarch64' } },
  },
];

async function recorded({ stack = stackOf({ web: { image: 'web:1' } }), before, answers = {}, ...more }: Setup) {
  const { disk, textOf } = writableDisk({
    'stack.yml': stack,
    'cluster.json': JSON.stringify(nodes),
    ...(before && { 'images.yml': withRecords('', new Map(Object.entries(before))) }),
  });

  let question: RegistryQuestion | undefined;
  const recording = await recordImages({
    folder: '/repo',
    given: before && '/repo/images.yml',
    sources: [{ stack: 'shop', files: ['/repo/stack.yml'], env: {} }],
    readsDotEnv: false,
    disk,
    async ask(asked) {
      question = asked;
      const all = Object.entries(answers);
      return {
        records: new Map(
          all.flatMap(([image, answer]) => (typeof answer === 'string' ? [] : [[image, answer] as const])),
        ),
        failures: new Map(
          all.flatMap(([image, answer]) => (typeof answer === 'string' ? [[image, answer] as const] : [])),
        ),
        limits: [],
      };
    },
    ...more,
  });

  return {
    question,
    lines: recordingLines(recording).map(english),
    summary: recordingSummary(recording, '/repo').map(english).join(' '),
    records: Object.fromEntries(recordsIn(textOf('images.yml') ?? '')),
  };
}

describe('a first recording', () => {
  it.each([
    ['EXPOSE 80/tcp; USER app', { ExposedPorts: { '80/tcp': {} }, User: 'app' }],
    ['no exposed port', {}],
  ])('prints "%s", and says which files it wrote', async (facts, config) => {
    const answers = { 'web:1': record('a', config) };
    expect(await recorded({ answers })).toMatchObject({
      lines: [`web:1 is new: ${facts}`],
      summary: 'Images: 1 new, 0 changed, 0 unchanged, 0 not read. Wrote images.yml, and named it in swarmscope.yml.',
      records: answers,
    });
  });
});

describe('a later recording', () => {
  const before = { 'web:1': record('a', { User: 'app' }) };

  it.each([
    ['digest a -> b; EXPOSE - -> 80/tcp; USER app -> -', record('b', { ExposedPorts: { '80/tcp': {} } })],
    ['platform linux/amd64 -> linux/arm64', { ...before['web:1'], platform: 'linux/arm64' }],
  ])('prints only what changed: %s', async (change, now) => {
    expect(await recorded({ before, answers: { 'web:1': now } })).toMatchObject({
      lines: [`web:1 has changed: ${change}`],
      summary: expect.stringMatching(/1 changed.* Wrote images\.yml\.$/),
      records: { 'web:1': now },
    });
  });

  it.each([
    ['is unchanged', before, []],
    ['fails', { 'web:1': 'denied' }, ['web:1 wasn’t read: denied']],
    ['was cancelled', {}, []],
  ])('keeps the record of an image that %s', async (_, answers, lines) => {
    const summary = expect.stringContaining('No file has changed.');
    expect(await recorded({ before, answers })).toMatchObject({ lines, summary, records: before });
  });

  it.each([
    ['when asked', true, 'api:1', []],
    ['only when asked', false, 'api:1', ['web:1']],
    ['only if every name is clear', true, 'web:$TAG', ['web:1']],
  ])('removes unused records %s', async (_, prunes, image, kept) => {
    const { records } = await recorded({ before, prunes, stack: stackOf({ web: { image } }) });
    expect(Object.keys(records)).toEqual(kept);
  });
});

describe('the question to the registries', () => {
  it('has only the images with a clear name, and each other one gets its reason', async () => {
    const { question, lines } = await recorded({
      stack: stackOf({
        db: { image: 'postgres' },
        built: { build: '.' },
        web: { image: 'web:$TAG', hostname: '$HOST' },
        api: { image: 'api:$API_TAG' },
        typo: { image: 'Not Valid' },
      }),
    });

    expect(question?.images).toEqual(['postgres:latest']);
    expect(lines.sort()).toEqual([
      'shop_api wasn’t read: the name of its image needs a value for API_TAG',
      'shop_typo wasn’t read: the name of its image isn’t valid',
      'shop_web wasn’t read: the name of its image needs a value for TAG',
    ]);
  });

  it("leaves out a stack that can't be read, but not one that Docker would merely refuse", async () => {
    expect((await recorded({ stack: '- [' })).lines).toEqual([expect.stringContaining('the stack can’t be read')]);
    expect((await recorded({ stack: stackOf({ web: { image: 'web:1', colour: 'red' } }) })).question?.images).toEqual([
      'web:1',
    ]);
  });

  it("has the given platforms, or else those of a snapshot's nodes", async () => {
    const platforms = async (setup: Setup) => (await recorded(setup)).question?.platforms;
    expect(await platforms({})).toEqual([]);
    expect(await platforms({ cluster: '/repo/cluster.json' })).toEqual(['linux/arm64/v8']);
    expect(await platforms({ cluster: '/repo/cluster.json', platforms: ['linux/amd64'] })).toEqual(['linux/amd64']);
  });
});
