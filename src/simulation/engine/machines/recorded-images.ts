import type { ImageDefinition } from '../../daemon';
import type { Micros } from '../../runtime';
import { minute, timestamp } from '../../runtime';

/** The images that the real engines had when their behaviour was recorded, in the order in which they were imported. */
export const recordedImageNames: readonly string[] = [
  'busybox',
  'alpine',
  'nginx',
  'mongo',
  'vfarcic/go-demo',
  'vfarcic/go-demo:1.1',
  'vfarcic/docker-flow-proxy',
];

/** The time between the first image's import and the cluster's start, and the duration of each import. */
const before = 5 * minute;
const each = 791_794;

/**
 * Defines the images that the real engines had when their behaviour was recorded. All hold the same small system, which
 * serves a page on port 80, logs that, and exits on SIGTERM. They replace the catalogue's images when no registry is
 * reachable.
 */
export const recordedImages = (start: Micros): readonly ImageDefinition[] =>
  recordedImageNames.map((name, index) => ({
    name,
    command: ['serve'],
    base: 'busybox',
    imported: true,
    tools: ['drill', 'dig', 'getent', 'nslookup', 'serve'],
    env: ['PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
    files: { '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\n', '/etc/group': 'root:x:0:\n' },
    size: 57_704_329,
    layer: 'sha256:2247aa29891b8e3216351e487bb17807621a3d1de267694f166eaa2ef845428d',
    created: timestamp(start - before + index * each),
    behaviour: {
      onTerm: 0,
      termDelay: 0,
      logs: 'serving on {{hostname}}\n',
      writes: { '/www/index.html': '{{hostname}}\n' },
      listens: [80],
      http: { '*': '{{hostname}}\n' },
    },
  }));
