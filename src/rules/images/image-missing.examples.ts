import { image } from '../../diagnosis/testing/timeline';
import type { TaskRow } from '../tasks/testing/running-service';
import { inTasks, rejected } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { imageMissing } from './image-missing';
import { pinned } from './testing/image-change';

const find = inTasks(imageMissing);
const noSuchImage = rejected('No such image: app:2');
const refused = rejected('unauthorized: authentication required');
const failingWith = (error: string) => ({ tasks: [rejected(error)] });
const ranElsewhere: TaskRow = ['shutdown', 0, 50, { NodeID: 'drained' }];
const runningOn = (NodeID: string) => ({
  service: { replicas: 2 },
  tasks: [noSuchImage, ['running', 0, 1, { Slot: 2, NodeID }]] as const,
});
const Placement = { Platforms: [{ OS: 'linux', Architecture: 'amd64' }] };

export const tables = [
  table(
    find,
    [
      'a node finds no such image',
      { now: 60, tasks: [noSuchImage] },
      /^failure: The image app:2 of app can't be pulled on up.*Check the name and the tag.*--image IMAGE/s,
    ],
    ['the task runs', { tasks: [['running', 50, 51]] }],
    ['the error isn’t about a pull', failingWith('error while mounting volume: permission denied')],
    ['the image is for another platform', failingWith('error from registry: no matching manifest for linux/arm64')],
    ['the disk is full', failingWith('failed to copy: httpReadSeeker: no space left on device')],
    [
      'the registry limits pulls',
      failingWith('toomanyrequests: You have reached your pull rate limit'),
      'Wait until the limit resets',
    ],
    [
      'the registry can’t be reached',
      failingWith('Get "https://registry.example.com/v2/": dial tcp: i/o timeout'),
      "up can't reach the registry",
    ],
    ['the name is a slip', { service: { task: image('ngnix:latest') } }, /typo for nginx.*--image nginx/s],
    [
      'the image runs on another node',
      runningOn('drained'),
      /although the same image runs on drained.*may exist only on drained/s,
    ],
    ['the image runs only on the same node', runningOn('up'), 'the same image has run on up'],
    ['the image has run on another node', { tasks: [ranElsewhere, noSuchImage] }, 'the same image has run on drained'],
    ['the user has written a digest', { service: { task: image(pinned) } }, "has the image's digest"],
    [
      'the registry has given a digest and platforms',
      { service: { task: { ...image(pinned), Placement } } },
      /can't be pulled on up.*The image name is correct/s,
    ],
  ),
  table(
    find,
    [
      'a registry refuses an image that the service has run',
      { now: 60, service: { task: image(pinned) }, tasks: [ranElsewhere, refused] },
      /refuses its stored login.*RUN: docker service update --with-registry-auth app/s,
    ],
    ['the image has never run', { tasks: [refused] }, 'refuses the pull'],
    [
      'the service has run another image',
      { tasks: [['shutdown', 0, 50, { Spec: image('app:1') }], refused] },
      'refuses the pull',
    ],
    ['the image has no digest, so it may be a local one', { service: { task: image('app:2') } }, 'refuses the pull'],
    [
      'the registry got no login',
      { tasks: [ranElsewhere, rejected('Head "https://registry.example.com/v2/app": no basic auth credentials')] },
      'refuses the pull',
    ],
  ),
];
