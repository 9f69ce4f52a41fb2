import { parse } from 'yaml';
import { english } from '../../formats/message';
import type { ConvertOptions } from '../convert';
import { convertCompose } from '../convert';
import { summarize } from '../summary';

export type Files = Readonly<Record<string, string>>;

/** The project is in `/My Shop`. A name without a text is a folder. */
export async function convert(text: string, files: Files = {}, options: Partial<ConvertOptions> = {}) {
  const at = (path: string) => files[path.replace('/My Shop/', '')];
  const disk: ConvertOptions['disk'] = {
    read: async (path) => (at(path) ? new TextEncoder().encode(at(path)) : Promise.reject(new Error('missing'))),
    stat: async (path) =>
      at(path) === undefined ? undefined : { kind: at(path) ? 'file' : 'folder', size: at(path)?.length ?? 0 },
  };
  const result = await convertCompose({
    file: '/My Shop/compose.yaml',
    output: '/My Shop/stack.yml',
    text,
    env: {},
    disk,
    ...options,
  });

  const file = parse(result.text, { merge: true });
  return {
    text: result.text,
    file,
    services: file.services,
    losses: result.losses.map(english).join('\n'),
    problems: result.problems.map(({ code }) => code),
    commands: result.steps.flatMap(({ commands }) => commands),
    summary: summarize(result, english),
  };
}

export const stack = (services: Files, rest = '') =>
  `services:\n${Object.entries(services)
    .map(([name, body]) => `  ${name}: {image: acme/app, ${body}}\n`)
    .join('')}${rest}`;
