import type { HealthConfig, Profile } from '../../../api';
import { DaemonError } from '../../../api/errors';
import { isStringArray } from '../../../formats/collections';
import { tryParseDuration } from '../../../formats/duration';
import { tryParseJson } from '../../../formats/json';
import type { ImageDefinition } from './definition';
import { envToMap, parsePairs } from './words';

type Change = (definition: ImageDefinition, text: string) => Partial<ImageDefinition>;

/** Parses a command in JSON form, such as `["a", "b"]`, or wraps any other text in a shell call. */
function words(text: string): readonly string[] {
  const list = tryParseJson(text);
  return isStringArray(list) ? list : ['/bin/sh', '-c', text];
}

/** Parses an argument of EXPOSE: `80`, `53/udp`, `8000-8002`, or `8080:80`, whose first number is ignored. */
function portsOf(word: string): readonly string[] {
  const [, first, last = first, protocol = 'tcp'] = /^(?:.*:)?(\d{1,5})(?:-(\d{1,5}))?(?:\/(\w+))?$/.exec(word) ?? [];
  if (first === undefined) throw new DaemonError('invalid', `invalid containerPort: ${word}`);
  return Array.from(
    { length: Number(last) - Number(first) + 1 },
    (_, at) => `${Number(first) + at}/${protocol.toLowerCase()}`,
  );
}

const healthTimes = {
  interval: 'Interval',
  timeout: 'Timeout',
  'start-period': 'StartPeriod',
  'start-interval': 'StartInterval',
} as const;

function healthcheck(text: string): HealthConfig {
  const [, options = '', kind = '', command = ''] = /^((?:--\S+\s+)*)(\S*)\s*(.*)$/s.exec(text)!;
  if (/^none$/i.test(kind)) return { Test: ['NONE'] };
  if (!/^cmd$/i.test(kind)) throw new DaemonError('invalid', `Unknown type "${kind}" in HEALTHCHECK (try CMD)`);
  const check: Record<string, unknown> = {};
  for (const [, name = '', value = ''] of options.matchAll(/--([^\s=]+)=?(\S*)/g)) {
    const time = Object.hasOwn(healthTimes, name) ? healthTimes[name as keyof typeof healthTimes] : undefined;
    const duration = time && tryParseDuration(value);
    if (duration !== undefined) check[time!] = duration;
    else if (name === 'retries' && /^\d+$/.test(value)) check.Retries = Number(value);
    else throw new DaemonError('invalid', `Unknown flag: ${name}`);
  }
  return { Test: command.startsWith('[') ? ['CMD', ...words(command)] : ['CMD-SHELL', command], ...check };
}

const changes: Readonly<Record<string, Change>> = {
  CMD: (_, text) => ({ command: words(text) }),
  ENTRYPOINT: (_, text) => ({ entrypoint: words(text) }),
  ENV: ({ env = [] }, text) => {
    const before = envToMap(env);
    return { env: [...new Map([...before, ...parsePairs(text, before)])].map(([name, value]) => `${name}=${value}`) };
  },
  LABEL: ({ labels, env }, text) => ({
    labels: { ...labels, ...Object.fromEntries(parsePairs(text, envToMap(env))) },
  }),
  EXPOSE: ({ exposedPorts = [] }, text) => ({
    exposedPorts: [...new Set([...exposedPorts, ...text.split(/\s+/).filter(Boolean).flatMap(portsOf)])],
  }),
  VOLUME: ({ volumes = [] }, text) => ({
    volumes: [...new Set([...volumes, ...(text.startsWith('[') ? words(text) : text.split(/\s+/))])],
  }),
  USER: (_, user) => ({ user }),
  WORKDIR: (_, workingDir) => ({ workingDir }),
  HEALTHCHECK: (_, text) => ({ healthcheck: healthcheck(text) }),
  STOPSIGNAL: (_, stopSignal) => ({ stopSignal }),
  ONBUILD: ({ onBuild = [] }, text) => ({ onBuild: [...onBuild, text] }),
};

/** Applies Dockerfile instructions to an image, as `--change` of commit and import does. Throws 400. */
export function withChanges(
  definition: ImageDefinition,
  lines: readonly string[],
  { oldWords }: Pick<Profile, 'oldWords'>,
): ImageDefinition {
  let changed = definition;
  for (const line of lines.flatMap((text) => text.split('\n'))) {
    const [, name = '', text = ''] = /^\s*(\S+)\s*(.*?)\s*$/s.exec(line) ?? [];
    if (name === '') continue;
    const change = changes[name.toUpperCase()];
    if (!change)
      throw new DaemonError('invalid', `${oldWords ? name.toLowerCase() : name} is not a valid change command`);
    changed = { ...changed, ...change(changed, text) };
  }
  return changed;
}
