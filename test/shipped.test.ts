import fs from 'node:fs';
import { marked } from 'marked';
import { expect, it } from 'vitest';

// The cast is needed because the .mjs script has no type declarations.
const { forOtherPages } = await import('../scripts/release/shipped.mjs' as string);

const address = 'https://example.com/swarmscope';
const targetsIn = (markdown: string): string[] =>
  [...marked.parse(markdown, { async: false }).matchAll(/<\w[^>]* (?:href|src)="([^"]*)"/g)].map(([, url]) => url!);

it.each(['README.md', 'CHANGELOG.md'])('the packaged %s has no dead link, with or without a repository', (file) => {
  const text = fs.readFileSync(file, 'utf8');
  const linked = targetsIn(forOtherPages(text, file, address));
  expect(linked).toHaveLength(targetsIn(text).length);
  for (const url of [...linked, ...targetsIn(forOtherPages(text, file))]) {
    expect(url).toMatch(/^https:/);
    if (url.startsWith(address)) expect(fs.existsSync(url.replace(/.*\/HEAD\/|#.*/g, '')), url).toBe(true);
  }
});

it('the packaged README links its picture to the repository, or replaces it with text if there is none', () => {
  const text = '![DNS](docs/discovery.gif)\n\nSee [the site](docs/site.md#publish-it), [below](#limits).\n';
  expect(targetsIn(forOtherPages(text, 'README.md', address))).toEqual([
    `${address}/raw/HEAD/docs/discovery.gif`,
    `${address}/blob/HEAD/docs/site.md#publish-it`,
    `${address}/blob/HEAD/README.md#limits`,
  ]);
  const alone = forOtherPages(text, 'README.md');
  expect(alone).toMatch(/^```text\nweb resolves to /);
  expect(alone).toContain('See the site (`docs/site.md`), below.');
});
