import type { Cause } from '../cause';
import { updateStuck } from './update-stuck';

export const updateDeadlock: Cause = {
  code: 'update-deadlock',
  isCaseOf: updateStuck,
  stopsTasks: {},
  page: {
    title: 'An update of this service can wait forever',
    what: 'The first new task finds no node with enough capacity and stays pending. The update waits for it, and neither continues nor rolls back.',
    rule: 'With `order: start-first`, the old task keeps its place on the node, its port in host mode and its reservations until the new task runs. A pending task does not count as failed.',
    fix: 'Use `stop-first`, or leave enough free capacity on the nodes for one more task.',
  },
};
