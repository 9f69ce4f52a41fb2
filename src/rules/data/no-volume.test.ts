import { expect, it } from 'vitest';
import { problemsOf } from '../check/testing/problems';

it.each([['data:/var/lib/mysq'], [{ type: 'volume', source: 'data', target: '/var/lib/mysq' }]])(
  'the misspelt path in the mount %j is marked and corrected',
  (mount) => {
    const stack = { services: { db: { image: 'mysql', volumes: [mount] } }, volumes: { data: {} } };

    expect(problemsOf('no-volume', stack)).toMatchObject([
      { marked: '/var/lib/mysq', fixed: expect.stringContaining('/var/lib/mysql\n') },
    ]);
  },
);
