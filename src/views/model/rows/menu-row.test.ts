import { describe, expect, it } from 'vitest';
import { menuContext, readMenuRow } from './menu-row';
import type { Row } from './rows';

const row: Row = {
  id: 'topology/task:t1',
  kind: 'task',
  object: { type: 'task', id: 't1', name: 'web.1', containerID: 'c1', node: 'swarm-1' },
  label: 'web.1',
  description: '',
  icon: { name: 'x' },
  context: ' task live running container ',
  folding: 'none',
};

describe('context menus of webviews', () => {
  it("a webview's context menu has the same context and command argument as the tree row's", () => {
    const context = JSON.parse(menuContext(row));
    expect(context).toMatchObject({ viewItem: row.context, containerID: 'c1', preventDefaultContextMenuItems: true });
    expect(readMenuRow({ ...context, webview: 'swarmscope.topology' })).toEqual(row.object);
  });

  it("a program's command argument or a malformed row isn't treated as a webview's menu row", () => {
    expect(readMenuRow({ row: row.object })).toBeUndefined();
    for (const wrong of [
      null,
      'x',
      { type: 'file', id: 'a', name: 'b' },
      { type: 'node', id: 5, name: 'b' },
      { type: 'node' },
    ])
      expect(readMenuRow({ webview: 'x', row: wrong })).toBeUndefined();
    expect(readMenuRow({ webview: 'x', row: { type: 'node', id: 'a', name: 'b', more: 1, node: 7 } })).toEqual({
      type: 'node',
      id: 'a',
      name: 'b',
    });
  });
});
