import { fullName, parseReference } from '../../../formats/reference';
import { checkContainerNames } from '../../../stack/compose-files/model/check';
import type { Project } from '../../../stack/compose-files/model/project';
import { withEnabled, withoutUnused, withSelected } from '../../../stack/compose-files/model/select';
import type { Handler } from '../../../terminal/docker/cli';
import { CliError } from '../../../terminal/docker/errors';
import type { FlagValues } from '../../../terminal/docker/flags/flag-values';
import { resolvePath } from '../../../terminal/docker/paths';
import { projectJson, projectYaml, serviceHash } from '../model/print';
import { imageOf } from './images';
import type { Session } from './session';
import { requireServices, withCliErrors } from './session';
import { dependencyOrder } from './traverse';

/** Unsupported options of `config`. They would need the raw files instead of the resolved project. */
const notHere = ['no-path-resolution', 'variables'];

/** Pins each service's image to the digest that its registry reports now. */
async function withDigests(session: Session, project: Project): Promise<Project> {
  const api = await session.api();
  const services = Object.entries(project.services).map(async ([name, service]) => {
    if (!service.image || service.image.includes('@')) return [name, service] as const;
    const { repository, tag = 'latest' } = parseReference(service.image);
    const image = `${fullName(repository)}:${tag}`;
    const { Descriptor } = await api.get<{ Descriptor: { digest: string } }>(`/distribution/${image}/json`);
    return [name, { ...service, image: `${image}@${Descriptor.digest}` }] as const;
  });
  return { ...project, services: Object.fromEntries(await Promise.all(services)) };
}

/** Returns the lines for a listing option such as `--services` or `--hash`, or undefined if none is given. */
function namesFor(session: Session, flags: FlagValues, project: Project): readonly string[] | undefined {
  const all = Object.values({ ...project.services, ...project.disabled });
  const names = Object.keys(project.services);
  const hash = flags.text('hash');
  if (flags.is('services')) return dependencyOrder(project);
  if (flags.is('volumes')) return Object.keys(project.volumes);
  if (flags.is('profiles')) return [...new Set(all.flatMap(({ profiles }) => profiles ?? []))].sort();
  if (flags.is('images')) return names.map((name) => imageOf(session, project, name));
  if (flags.is('environment'))
    return Object.entries(project.environment)
      .map(([name, value]) => `${name}=${value}`)
      .sort();
  if (hash === '') return undefined;
  return (hash === '*' ? names : hash.split(',').sort()).map((name) => {
    requireServices(project, [name]);
    return `${name} ${serviceHash(project.services[name]!)}`;
  });
}

/** Implements `docker compose config`, which prints the merged and resolved project. */
export const config =
  (session: Session): Handler =>
  async ({ cli, flags, operands }) => {
    const refused = notHere.find((name) => flags.is(name));
    if (refused !== undefined) throw new CliError(`docker compose config --${refused} is not available here`);
    const whole = withEnabled(await session.whole(flags.is('no-interpolate'), flags.is('no-normalize')), operands);
    const chosen = await withCliErrors(() => withSelected(whole, operands));
    const used = session.globals.is('all-resources') ? chosen : withoutUnused(chosen);
    const isResolved = flags.is('resolve-image-digests') || flags.is('lock-image-digests');
    const project = isResolved ? await withDigests(session, used) : used;
    const names = namesFor(session, flags, project);
    if (names) {
      if (!flags.is('quiet')) cli.out(names.map((name) => `${name}\n`).join(''));
      return 0;
    }
    const format = flags.text('format') || 'yaml';
    if (format !== 'yaml' && format !== 'json') throw new CliError(`unsupported format ${JSON.stringify(format)}`);
    const files = cli.process.files;
    const resolved = flags.is('no-env-resolution') ? project : await session.withEnvFiles(project);
    if (!flags.is('no-consistency')) await withCliErrors(() => checkContainerNames(resolved));
    if (flags.is('quiet')) return 0;
    // Any remaining `$` is escaped as `$$`, so that the output can be read as a Compose file again.
    const written = (format === 'json' ? projectJson : projectYaml)(resolved);
    const text = flags.is('no-interpolate') ? written : written.replaceAll('$', '$$$$');
    const output = flags.text('output');
    if (output === '') cli.out(text);
    else await files.write(resolvePath(cli.process.cwd, output), text);
    return 0;
  };
