import { expect, it } from 'vitest';
import { fromPython2 } from './python-2';

it.each([
  ['print "a; b", x # print y', 'print("a; b", x)# print y'],
  ['if a: print "%d" % (\n1); print', 'if a: print("%d" % (\n1)); print()'],
  ['print >>sys.stderr, "a",\n', 'print("a", end=" ", file=sys.stderr)\n'],
  [
    'except (A, B), e:\n  xrange(1), d.iteritems(), max_range(1)',
    'except (A, B) as e:\n  range(1), d.items(), max_range(1)',
  ],
  [
    'from __future__ import print_function\nprint(1, end="")',
    'from __future__ import print_function\nprint(1, end="")',
  ],
])('the Python 2 code %j is converted to %j', (old, now) => expect(fromPython2(old)).toBe(now));
