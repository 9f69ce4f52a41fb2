import { expect } from 'vitest';
import { parse } from 'yaml';
import { english } from '../../formats/message';
import type { ConvertOptions } from '../convert';
import { convertCompose } from '../convert';
import { summarize } from '../summary';

export type Files = Readonly<Record<string, string>>;

/** The project is in `/My Shop`. A name without a text is a folder. */
export async function convert(
  text: string,
  files: Files = {},
  { mayDiffer = false, ...options }: Partial<ConvertOptions> & { mayDiffer?: boolean } = {},
) {
  const at = (path: string) => (path.endsWith('/compose.yaml') ? text : files[path.replace('/My Shop/', '')]);
  const disk: ConvertOptions['disk'] = {
    read: async (path) =>
      at(path)
        ? new TextEncoder().encode(at(path))
        : Promise.reject(Object.assign(new Error('missing'), { code: 'ENOENT' })),
    stat: async (path) =>
      at(path) === undefined ? undefined : { kind: at(path) ? 'file' : 'folder', size: at(path)?.length ?? 0 },
  };
  const result = await convertCompose({
    folder: '/My Shop',
    env: {},
    disk,
    ...options,
  });

  // Every conversion in the tests has to pass the comparison with its original, unless the test is about that.
  const obstacles = result.obstacles.map(english).join('\n');
  if (!mayDiffer) expect(obstacles).not.toContain('Docker reads this differently');

  const file = parse(result.text, { merge: true });
  return {
    text: result.text,
    file,
    services: file.services,
    losses: result.losses.map(english).join('\n'),
    obstacles,
    unchecked: result.unchecked.map(english).join('\n'),
    problems: result.problems.map(({ code }) => code),
    commands: result.steps.flatMap(({ commands }) => commands),
    summary: summarize({ ...result, failures: [], doubts: [], works: true }, english),
    env: result.env,
    disk,
  };
}

/** Each service gets `restart`, unless it has its own. */
export const stack = (services: Files, rest = '', restart = 'restart: always, ') =>
  `services:\n${Object.entries(services)
    .map(([name, body]) => `  ${name}: {image: acme/app, ${body.includes('restart:') ? '' : restart}${body}}\n`)
    .join('')}${rest}`;
