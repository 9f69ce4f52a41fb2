import { describe, expect, it } from 'vitest';
import type { ContainerSpec } from '../../api';
import { missingProgram } from '../../rules/images/missing-program';
import { factsOf, problemsOnCopy } from '../../rules/testing/change-facts';
import { imageContents } from '../../simulation/daemon/images/contents';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { ImageRecord } from '../../simulation/daemon/images/records';
import { bind, serviceOf, taskOf } from '../connections/manager/testing/facts';
import { stackOptions } from '../run/change/testing/swarm';
import { guessFor } from './guesses';
import type { Failure } from './outcome';
import { withOwnImages } from './own-images';

const image = 'acme/app:1';
const builtOn = (base: string): ImageRecord => ({
  name: image,
  source: 'dockerfile',
  config: {},
  dockerfile: { path: 'Dockerfile', lines: {}, base, files: {}, removed: [], hasUnreadSettings: false, added: [] },
});
const imagesOn = (base: string) => withImageRecords(undefined, [builtOn(base)]);

describe('a health check in an own image without curl', () => {
  const check = (...Test: string[]) => ({ Healthcheck: { Test } });
  const curl = check('CMD', 'curl', 'localhost');

  function isDoubted(container: Partial<ContainerSpec>, ...runningNow: Partial<ContainerSpec>[]): boolean {
    const running = runningNow.map((spec) => taskOf(serviceOf('app', spec)));
    const service = { name: 'app', image, before: undefined, running, wanted: serviceOf('app', container).Spec };
    return (
      problemsOnCopy(
        factsOf(service, { programsIn: (one) => imageContents(one).tools, images: imagesOn('node:22-alpine') }),
        missingProgram,
      ).length > 0
    );
  }

  it.each<[string, boolean, Partial<ContainerSpec>]>([
    ['curl', true, curl],
    ['curl in a shell', true, check('CMD', 'sh', '-c', 'exec curl localhost || exit 1')],
    ['curl or else wget', false, check('CMD-SHELL', 'curl localhost || wget localhost')],
    ['a script that gets the word curl', false, check('CMD', 'sh', '/check.sh', 'curl')],
    ['nothing', false, check('NONE', 'curl')],
    ['a mounted curl', false, { ...curl, Mounts: [bind('/usr/bin/curl')] }],
  ])('that calls %s is doubted: %s', (_, expected, container) => {
    expect(isDoubted(container)).toBe(expected);
  });

  it('is proven only by a running task with the same image and the same check', () => {
    expect(isDoubted(curl, curl)).toBe(false);
    expect(isDoubted(curl, { ...curl, Image: 'acme/app:0' })).toBe(true);
    expect(isDoubted(curl, {})).toBe(true);
  });
});

describe('a simulated failure', () => {
  function guess(reason: NonNullable<Failure['end']>['reason'], output: string, images?: string, Image = image) {
    const wanted = serviceOf('app', { Image, Healthcheck: { Test: ['CMD', 'cat', '/ready'] } }).Spec;
    const end = { reason, output, exitCode: 1, message: '', isProven: false };
    const found = guessFor({ name: 'app', image: Image, wanted }, end, { images }, new Map());
    return found && `${found.kind} ${found.doubt?.code}`;
  }

  it.each([
    ['exit', 'open /app/made.conf: no such file or directory', 'runs program'],
    ['unhealthy', 'exit status 1', 'healthy health-check'],
    ['unhealthy', 'Connection refused', undefined],
    ['exit', 'unknown directive', undefined],
    ['engine-error', 'the volume does not exist', undefined],
  ] as const)(
    'of an own image is a doubt only if a step of the build may prevent it: %s, %s',
    (reason, output, expected) => {
      expect(guess(reason, output, imagesOn('nginx:1.27'))).toBe(expected);
    },
  );

  it('is not excused by a Dockerfile whose base is unknown, because that has its own doubt', () => {
    expect(guess('unhealthy', 'exit status 1', imagesOn('acme/base:1'))).toBeUndefined();
  });

  it("is certain for a program that the user's own description of the image lacks", () => {
    const output = 'exec: "curl": executable file not found in $PATH';
    expect(guess('engine-error', output, 'images: [{name: acme/app, base: alpine, tools: [wget]}]')).toBeUndefined();
  });

  it('is not excused by a Dockerfile if the image has none', () => {
    expect(guess('exit', 'open /app/made.conf: no such file or directory', undefined, 'nginx:1.27')).toBeUndefined();
  });
});

it("gives one stack's Dockerfiles to all stacks, unless the copy is exact", () => {
  const stacks = [stackOptions({}), { ...stackOptions({}, 'wiki'), imageRecords: [builtOn('nginx')] }];
  const { host } = stacks[0]!;

  expect(withOwnImages({ host }, stacks).images).toContain(image);
  expect(withOwnImages({ host, state: [] }, stacks).images).toBeUndefined();
});
