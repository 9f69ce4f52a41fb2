import { toAbsolutePath } from '../../../stack/compose/paths';
import type { Project, Service } from '../../../stack/compose-files/model/project';
import { CliError } from '../../../terminal/docker/errors';
import type { HostInput } from '../../../terminal/host-process';

export interface BuildOptions {
  readonly noCache?: boolean;
  readonly pull?: boolean;
  readonly quiet?: boolean;
  readonly push?: boolean;
  /** Build arguments as `KEY=value`, which override those in the Compose file. */
  readonly args?: readonly string[];
}

const text = (value: string): HostInput => {
  let rest: Uint8Array | undefined = new TextEncoder().encode(value);
  return {
    isTerminal: false,
    async read() {
      const all = rest;
      rest = undefined;
      return all;
    },
    raw: () => () => {},
  };
};

/**
 * Returns the `--secret` options of a build and the environment variables that they read. A non-default target becomes
 * the secret's ID.
 */
export function buildSecrets({ secrets, environment }: Project, { build }: Service) {
  const env: Record<string, string> = {};
  const args = (build?.secrets ?? []).flatMap(({ source = '', target }) => {
    const { file, environment: name } = secrets[source] ?? {};
    if (!file && !name)
      throw new CliError(`build.secrets only supports environment or file-based secrets: "${source}"`);
    if (name) env[name] = environment[name] ?? '';
    const fields = [
      `id=${target && target !== `/run/secrets/${source}` ? target : source}`,
      file ? `src=${file}` : `env=${name}`,
    ];
    return ['--secret', fields.map((field) => `"${field.replaceAll('"', '""')}"`).join(',')];
  });
  return { args, env };
}

/** Returns the `docker build` arguments for a service's image, and the standard input for an inline Dockerfile. */
export function buildCommand(
  service: Service,
  image: string,
  labels: Readonly<Record<string, string>>,
  options: BuildOptions = {},
): { readonly args: readonly string[]; readonly stdin?: HostInput } {
  const build: NonNullable<Service['build']> = service.build ?? {};
  const context = build.context ?? '.';
  const pairs = (flag: string, values: Readonly<Record<string, string | null>>) =>
    Object.entries(values).flatMap(([name, value]) => [flag, value === null ? name : `${name}=${value}`]);
  const { dockerfile = 'Dockerfile' } = build;
  const file = build.dockerfile_inline ? '-' : toAbsolutePath(context, dockerfile);
  // Without `--file`, docker also finds a lowercase `dockerfile`.
  const isUsual = file !== '-' && dockerfile === 'Dockerfile';
  const args = [
    'build',
    ...[image, ...(build.tags ?? [])].flatMap((tag) => ['--tag', tag]),
    ...(isUsual ? [] : ['--file', file]),
    ...pairs('--build-arg', build.args ?? {}),
    ...(options.args ?? []).flatMap((one) => ['--build-arg', one]),
    ...pairs('--label', { ...build.labels, ...labels }),
    ...(build.target ? ['--target', build.target] : []),
    ...(service.platform ? ['--platform', service.platform] : []),
    ...(build.network ? ['--network', build.network] : []),
    ...(build.extra_hosts ?? []).flatMap((host) => ['--add-host', host.replace('=', ':')]),
    ...(options.noCache || build.no_cache ? ['--no-cache'] : []),
    ...(options.pull || build.pull ? ['--pull'] : []),
    ...(options.quiet ? ['--quiet'] : []),
    ...(options.push && service.image ? ['--push'] : []),
    context,
  ];
  return { args, ...(build.dockerfile_inline ? { stdin: text(build.dockerfile_inline) } : {}) };
}
