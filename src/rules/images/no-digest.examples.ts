import { image, serviceOf, taskOf } from '../../diagnosis/testing/timeline';
import { readyNode } from '../tasks/testing/running-service';
import { table } from '../testing/table';
import { noDigest } from './no-digest';
import { onImage, pinned } from './testing/image-change';

export const tables = [
  table(
    onImage(noDigest),
    [
      'a task may start on a node that hasn’t run an image without a digest',
      { image: 'app:2', running: 'app:2', cluster: { nodes: [readyNode('up')], tasks: [] } },
      'app:2, which has no digest',
    ],
    ['that node has run the image', { cluster: { tasks: [taskOf(serviceOf('app'), 'running', 0, 1)] } }],
    [
      'it has run another image',
      { cluster: { tasks: [taskOf(serviceOf('app', { task: image('app:1') }), 'running', 0, 1)] } },
      'app:2',
    ],
    [
      'it has rejected the image',
      {
        cluster: {
          tasks: [taskOf(serviceOf('app'), 'rejected', 0, 1, { Status: { State: 'rejected', Timestamp: '' } })],
        },
      },
      'app:2',
    ],
    ['the image has a digest', { image: pinned, running: pinned }],
    ['the image is a new one', { running: 'app:1' }],
    ['the registry was asked', { answer: { kind: 'found' } }],
    ['no task starts', { starts: false }],
    ['the swarm is simulated', { state: [] }],
  ),
];
