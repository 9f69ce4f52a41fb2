// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the workflows have expressions
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { readMakefile } from '../project/scripts/dialects';
import { readPipeline, readWorkflow } from '../project/scripts/pipelines';
import { readShell } from '../project/scripts/shell';
import { findBuildCommands } from './build-commands';
import { buildsOfComposeFile, findBuildActions } from './build-steps';

const buildCommandsIn = (script: string) =>
  findBuildCommands((script.includes('\t') ? readMakefile : readShell)(script));

describe('the builds of a script', () => {
  it.each<[string, object]>([
    ['docker build -t a -t b --no-cache api', { names: ['a', 'b'], context: 'api' }],
    [
      'docker build --target=prod -f my/File --build-arg V=1 .',
      { target: 'prod', dockerfile: 'my/File', args: { V: '1' } },
    ],
    ['docker build -t a - < Dockerfile.tar', { names: ['a'] }],
    ['docker build -t a -', { context: '-' }],
    ['docker build -t a api $OPTIONS', { context: 'api' }],
    ['BUILDKIT=1 docker build -t a api', { names: ['a'], context: 'api' }],
    ['TAG=\ndocker build -t a:$TAG .', { names: ['a:*'] }],
    ['cd apps\ncd api\ndocker build .', { folder: 'apps/api' }],
    ['cd apps\ncd $ROOT/api\ndocker build .', { folder: '*/api' }],
    ['cd apps\ncd -\ndocker build .', { folder: undefined }],
    ['(cd apps && make)\ndocker build .', { folder: undefined }],
    ['test:\n\tcd apps && make\nimage:\n\tdocker build .', { folder: undefined }],
  ])('are read from %j', (script, build) => {
    expect(buildCommandsIn(script)).toMatchObject([build]);
  });

  it.each(['docker build -t a', '  # docker build -t a .', 'docker tag nginx mine', 'docker run build'])(
    'don’t include %j',
    (script) => {
      expect(buildCommandsIn(script)).toEqual([]);
    },
  );

  it('gain a name from docker tag, if the command is whole', () => {
    const builds = buildCommandsIn('docker build -t a api\ndocker tag a:latest b\ndocker tag a');
    expect(builds.map(({ names, context }) => `${names} ${context}`)).toEqual(['a api', 'b api']);
  });
});

describe('the builds of a workflow', () => {
  const buildsOf = (job: string) => findBuildActions(readWorkflow(parse(`jobs: {a: {${job}}}`), 'acme/shop').actions);
  const action = (inputs: string) => `steps: [{uses: docker/build-push-action@v6, with: {${inputs}}}]`;

  it('have each tag of a list, without its empty lines', () => {
    expect(buildsOf(action('tags: "a:1,a:2\\n\\nb\\n"'))[0]?.names).toEqual(['a:1', 'a:2', 'b']);
  });

  it('take the fields of a matrix of mappings', () => {
    const matrix = 'strategy: {matrix: {app: [{name: a, path: api}]}}';
    const builds = buildsOf(
      `${matrix}, ${action('tags: "${{ matrix.app.name }}", context: "${{ matrix.app.path }}"')}`,
    );
    expect(builds).toMatchObject([{ names: ['a'], context: 'api' }]);
  });

  it('take an input without a value as absent', () => {
    expect(buildsOf(action('tags: a, context: , file: '))).toMatchObject([{ context: '.', dockerfile: undefined }]);
  });
});

describe('the builds of another pipeline', () => {
  const namesIn = (text: string) =>
    findBuildCommands(readPipeline(parse(text), 'acme/shop')).flatMap(({ names }) => names);

  it.each([
    ['one text', 'job: {script: docker build -t shop .}'],
    ['lines that share their variables', 'job: {script: [NAME=shop, docker build -t $NAME .]}'],
    ['a list of steps', 'steps: [{commands: [docker build -t shop .]}]'],
    ['a job with the pipeline’s variables', '{variables: {NAME: shop}, job: {script: docker build -t $NAME .}}'],
  ])('are found in %s', (_, text) => {
    expect(namesIn(text)).toEqual(['shop']);
  });

  it('are not sought for ever in a file that contains itself', () => {
    expect(namesIn('job: &job {again: *job}')).toEqual([]);
  });
});

describe('the builds of a Compose file', () => {
  it.each<[string, object[]]>([
    ['image: a', []],
    ['image: a, build: api', [{ names: ['a'], context: 'api', dockerfile: undefined, target: undefined }]],
    ['build: {context: api, dockerfile: Prod, tags: [b]}', [{ names: ['b'], dockerfile: 'api/Prod' }]],
    ['image: a, build: {args: [V=1, W]}', [{ args: { V: '1', W: '*' } }]],
    ['image: a, build: {args: {V: 1, W: }}', [{ args: { V: '1', W: '*' } }]],
  ])('are read from %s', (service, builds) => {
    expect(buildsOfComposeFile(parse(`services: {app: {${service}}}`))).toMatchObject(builds);
  });
});
