import type { Guest } from '../../../../simulation/daemon/guest';
import { outsideBuilds } from '../../../../simulation/daemon/guests/tools';
import { certificateTool } from './certutil';
import { Elasticsearch } from './elasticsearch';

export const elasticsearch: Guest = {
  servers: {
    elasticsearch: {
      open: ({ process, image }) => new Elasticsearch(process, image),
      log: (usual, { process }) => usual.replace('{{started}}', () => new Elasticsearch(process).startedLine),
    },
  },
  command: outsideBuilds(({ argv }, image) => certificateTool(image, argv)),
};
