// Data on one node is one decision for a whole project, so people read it as one problem.

import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { shortList } from '../../observation/finding';
import { causeOf } from '../codes';

export const isAboutNodeData = (problem: { readonly code?: string | undefined }): boolean =>
  causeOf(problem)?.isAboutNodeData === true;

export const oneNodeAdvice = say(
  'If your swarm has only one node, put "ignore: [local-data, local-path]" into swarmscope.yml.',
);

/** Returns the message that stands for all these findings. `places` has the file and line of each. */
export const nodeDataMessage = (places: readonly string[]): Message =>
  say(
    'These mounts keep their data on one node, but their tasks may move to another: {0}. Pin each service with a placement constraint, or use shared storage. {1}',
    shortList(places),
    [oneNodeAdvice],
  );
