import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import chinese from '../l10n/bundle.l10n.zh-cn.json';

interface Snippet {
  readonly word: string;
  readonly description: string;
  readonly body: readonly string[];
}

function read(name: string): [string, Snippet][] {
  return Object.entries(
    JSON.parse(readFileSync(path.join(import.meta.dirname, '../media/snippets', name), 'utf8')) as Record<
      string,
      Snippet
    >,
  );
}

/** Returns the text that a snippet inserts if the user accepts every default and the first option of each choice. */
function expand(body: readonly string[]): string {
  return body
    .join('\n')
    .replace(/\$\{\d+\|([^,|]+)[^|]*\|\}/g, '$1')
    .replace(/\$\{\d+:((?:[^}\\]|\\.)*)\}/g, '$1')
    .replace(/(?<!\\)\$0/g, '')
    .replace(/\\([$}\\])/g, '$1');
}

describe('snippets', () => {
  it.each(read('stack.json'))('the stack snippet %s is valid YAML and has no completion prefix', (_, snippet) => {
    expect(parse(expand(snippet.body))).toBeTypeOf('object');
    expect(snippet).not.toHaveProperty('prefix');
  });

  it.each(read('shell.json'))('the shell snippet %s is valid bash, with a translated description', (_, snippet) => {
    const text = expand(snippet.body);
    expect(() => execFileSync('bash', ['-n'], { input: text, stdio: ['pipe', 'pipe', 'pipe'] })).not.toThrow();
    expect(snippet.word).toMatch(/^docker-/);
    expect(Object.keys(chinese)).toContain(snippet.description);
    expect(text).not.toMatch(/\$\{\d/);
  });

  it('no two shell snippets have the same prefix', () => {
    const prefixes = read('shell.json').map(([, snippet]) => snippet.word);
    expect(new Set(prefixes).size).toBe(prefixes.length);
  });

  it('TALK-9…18: the shell snippets expand to the commands typed in the talk', () => {
    const bodies = new Map(read('shell.json').map(([, snippet]) => [snippet.word, expand(snippet.body)]));
    expect(bodies.get('docker-service-vip')).toContain(
      'docker service create \\\n  --name wordpressapp \\\n  --replicas 5 \\\n  --publish 80:80/tcp',
    );
    expect(bodies.get('docker-drill')).toContain(
      'ID=$(docker ps -q --filter label=com.docker.swarm.service.name=util)',
    );
    expect(bodies.get('docker-service-update')).toContain(
      '--image vfarcic/go-demo:1.1 \\\n  --update-delay 5s \\\n  go-demo',
    );
  });
});
