import type { ContainerSpec } from '../../api';
import { serviceOf, taskOf } from '../../diagnosis/testing/timeline';
import { imageContents } from '../../simulation/daemon/images/contents';
import type { ImageDefinition } from '../../simulation/daemon/images/definition';
import { withImageRecords } from '../../simulation/daemon/images/images-text';
import type { DockerfileFacts, ImageRecord } from '../../simulation/daemon/images/records';
import { factsOf } from '../testing/change-facts';
import { onCopy } from '../testing/finders';
import { table } from '../testing/table';
import { missingProgram } from './missing-program';

interface OwnImage {
  readonly container: ContainerSpec;
  /** The container of a task that runs already. */
  readonly running?: ContainerSpec;
  readonly dockerfile?: Partial<DockerfileFacts>;
  /** The health check of the Dockerfile. */
  readonly builtInTest?: readonly string[];
}

const Image = 'acme/app:1';
const programsIn = (image: ImageDefinition) => imageContents(image).tools;

function builtBy(name: string, facts: Partial<DockerfileFacts>, config = {}): ImageRecord {
  const plain = { path: 'Dockerfile', lines: {}, files: {}, removed: [], hasUnreadSettings: false, added: [] };
  return { name, source: 'dockerfile', config, dockerfile: { ...plain, ...facts } };
}

function find({ container, running, dockerfile, builtInTest }: OwnImage): string[] {
  const config = builtInTest && { Healthcheck: { Test: builtInTest } };
  const images = withImageRecords(undefined, dockerfile ? [builtBy(Image, dockerfile, config)] : []);
  const serviceWith = (ContainerSpec: ContainerSpec) => serviceOf('app', { task: { ContainerSpec } });
  const tasks = running ? [taskOf(serviceWith(running), 'running', 0, 1)] : [];

  const wanted = serviceWith(container).Spec;
  const service = { name: 'app', image: container.Image ?? '', before: undefined, running: tasks, wanted };
  return onCopy(missingProgram)(factsOf(service, { programsIn, images }));
}

const check = (...Test: string[]) => ({ container: { Healthcheck: { Test } } });
const curl = { Image, ...check('CMD', 'curl', 'localhost').container };
const mounting = (Target: string) => ({
  container: { Mounts: [{ Type: 'bind', Source: '/opt/tool', Target } as const] },
});

export const tables = [
  table(
    find,
    [
      'a health check calls curl, which neither the base nor the Dockerfile has',
      { container: curl, dockerfile: { base: 'node:22-alpine', addsNoDownloader: true } },
      /^failure: .*calls curl.*FIX: Install curl in Dockerfile/s,
    ],
    ['a shell calls it', check('CMD-SHELL', 'exec curl localhost || exit 1'), 'failure'],
    [
      'the Dockerfile has the check',
      { container: { Healthcheck: undefined }, builtInTest: ['CMD', 'curl', 'localhost'] },
      'failure',
    ],
    ['the check calls wget, which the base has', check('CMD', 'wget', 'localhost')],
    ['the check falls back on wget', check('CMD-SHELL', 'curl localhost || wget localhost')],
    ['a script only gets the word curl', check('CMD', 'sh', '/check.sh', 'curl')],
    ['the check is turned off', check('NONE', 'curl')],
    ['the check goes on after an error', check('CMD-SHELL', 'curl localhost; true'), 'doubt'],
    ['the check calls another missing program', check('CMD', 'pg_isready'), 'doubt'],
    ['a package may bring that program', { ...check('CMD', 'pg_isready'), dockerfile: { alsoAdds: 'packages' } }],
    ['the Dockerfile installs curl', { dockerfile: { added: ['curl'] } }],
    ['a package may bring curl along', { dockerfile: { alsoAdds: 'packages', addsNoDownloader: false } }, 'doubt'],
    ['another build may make the image', { dockerfile: { isPresumed: true } }, 'doubt'],
    ['the base’s programs are unknown', { dockerfile: { base: 'acme/base:1' } }],
    ['the base is older than the catalogue’s list of programs', { dockerfile: { base: 'node:8-alpine' } }, 'doubt'],
    ['no Dockerfile builds the image', { container: { Image: 'node:22-alpine' }, dockerfile: undefined }],
    ['a mount brings curl', mounting('/usr/bin/curl')],
    ['a mount brings a folder of programs', mounting('/usr/local/bin'), 'doubt'],
    ['the command installs packages', { container: { Command: ['sh', '-c', 'apk add $TOOLS && serve'] } }, 'doubt'],
    ['the service changes its PATH', { container: { Env: ['PATH=/tools'] } }, 'doubt'],
    ['a task with this image has passed this check', { running: curl }],
    ['the running task has another image', { running: { ...curl, Image: 'acme/app:0' } }, 'failure'],
    ['the running task has no check', { running: { Image } }, 'failure'],
  ),
];
