import { describe, expect, it } from 'vitest';
import type { Asker } from '../protocol';
import { describeAsker, nextQueryContainer } from './asker';

const asker = (id: string, name: string, node: string, ...networks: string[]): Asker => ({ id, name, node, networks });
const db = asker('0', 'db.1.t0', 'n1');
const web1 = asker('1', 'web.1.t1', 'n1', 'front');
const web2 = asker('2', 'web.2.t2', 'n2', 'front');

describe('choosing a successor for a replaced querying container', () => {
  const last = describeAsker('1', [db, web1, web2]);

  it('when the container that sends DNS queries is replaced, the new task in its slot takes over, on any node', () => {
    const next = asker('9', 'web.1.t9', 'n3', 'front');
    expect(nextQueryContainer(last, [db, web2, next])).toBe(next);
    expect(nextQueryContainer(last, [db, web1, next])).toBe(web1);
  });

  it('if its slot is empty, a DNS query moves to a task of the same service, or else one on the same network', () => {
    expect(nextQueryContainer(last, [db, web2])).toBe(web2);
    const near = asker('5', 'api.1.t5', 'n3', 'front');
    expect(nextQueryContainer(last, [db, near])).toBe(near);
    expect(nextQueryContainer(last, [db])).toBe(db);
  });
});
