import { alignTabs } from '../../../formats/tabs';
import { Template, TemplateError } from '../../../formats/template';
import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import { toGoValue } from '../types/schema';
import { clientVersion } from './client';

interface Component {
  readonly Name: string;
  readonly Version: string;
  readonly Details?: Readonly<Record<string, string>>;
}

/** The fields of the `GET /version` response that `docker version` uses. */
interface ServerVersion {
  readonly Platform?: { readonly Name: string };
  readonly Components?: readonly Component[];
  readonly Version: string;
  readonly ApiVersion: string;
  readonly MinAPIVersion?: string;
  readonly GitCommit: string;
  readonly GoVersion: string;
  readonly Os: string;
  readonly Arch: string;
  readonly BuildTime?: string;
  readonly Experimental?: boolean;
}

export const version: Handler = async ({ cli, flags }) => {
  const format = flags.text('format');
  const template = format === '' ? undefined : parsed(format === 'json' ? '{{json .}}' : format);
  const Client = await clientVersion(cli, (await cli.kind()).api);
  let Server: ServerVersion | undefined;
  let problem: CliError | undefined;
  try {
    Server = withEngine(await (await cli.api()).get<ServerVersion>('/version'));
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    problem = error;
  }
  if (template) printed(cli, template, { Client, Server }, problem);
  else
    cli.out(`${alignTabs([...clientLines(Client), ...serverLines(Server)].join('\n'), { least: 20, padding: 1 })}\n`);
  if (problem) throw problem;
  return 0;
};

function parsed(format: string): Template {
  try {
    return new Template(format, { name: 'version' });
  } catch (error) {
    if (error instanceof TemplateError) throw new CliError(`template parsing error: ${error.message}`, 64);
    throw error;
  }
}

/**
 * Prints the version through a template. If the template fails, `problem` (the error from contacting the engine) is
 * thrown in place of the template's error.
 */
function printed(cli: Cli, template: Template, value: unknown, problem: unknown): void {
  try {
    cli.out(`${template.execute(toGoValue(value, 'system.versionInfo'))}\n`);
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error;
    cli.out(`${error.written}\n`);
    throw problem ?? new CliError(error.message);
  }
}

/** Adds an "Engine" component to the version response if it has none, and makes its build time readable. */
function withEngine(server: ServerVersion): ServerVersion {
  const components = server.Components ?? [];
  if (components.some(({ Name }) => Name === 'Engine')) return { ...server, Components: components.map(readable) };
  const Details = {
    ApiVersion: server.ApiVersion,
    MinAPIVersion: server.MinAPIVersion ?? '',
    GitCommit: server.GitCommit,
    GoVersion: server.GoVersion,
    Os: server.Os,
    Arch: server.Arch,
    BuildTime: readableTime(server.BuildTime ?? ''),
    Experimental: String(server.Experimental ?? false),
  };
  return { ...server, Components: [...components, { Name: 'Engine', Version: server.Version, Details }] };
}

function readable(component: Component): Component {
  const { Name, Details } = component;
  if (Name !== 'Engine' || Details?.BuildTime === undefined) return component;
  return { ...component, Details: { ...Details, BuildTime: readableTime(Details.BuildTime) } };
}

/** Formats an RFC 3339 time like `Fri May 30 12:07:26 2025`. Returns any other string unchanged. */
function readableTime(time: string): string {
  if (!/^\d{4}-\d\d-\d\dT/.test(time) || Number.isNaN(Date.parse(time))) return time;
  const [weekday, day, month, year, clock] = new Date(`${time.slice(0, 19)}Z`).toUTCString().split(/,? /);
  return `${weekday} ${month} ${String(Number(day)).padStart(2)} ${clock} ${year}`;
}

function clientLines(client: Awaited<ReturnType<typeof clientVersion>>): readonly string[] {
  const { ApiVersion, DefaultAPIVersion } = client;
  return [
    'Client:',
    ` Version:\t${client.Version}`,
    ` API version:\t${ApiVersion}${ApiVersion === DefaultAPIVersion ? '' : ` (downgraded from ${DefaultAPIVersion})`}`,
    ` Go version:\t${client.GoVersion}`,
    ` Git commit:\t${client.GitCommit}`,
    ` Built:\t${client.BuildTime}`,
    ` OS/Arch:\t${client.Os}/${client.Arch}`,
    ` Context:\t${client.Context}`,
  ];
}

function serverLines(server: ServerVersion | undefined): readonly string[] {
  if (!server) return [];
  const platform = server.Platform?.Name ?? '';
  return [
    '',
    `Server:${platform && ` ${platform}`}`,
    ...(server.Components ?? []).flatMap((one) => componentLines(one, server)),
  ];
}

function componentLines({ Name, Version, Details = {} }: Component, server: ServerVersion): readonly string[] {
  const detail = (name: string) => Details[name] ?? '';
  if (Name !== 'Engine') {
    const details = Object.keys(Details).sort();
    return [` ${Name}:`, `  Version:\t${Version}`, ...details.map((key) => `  ${key}:\t${detail(key)}`)];
  }
  return [
    ' Engine:',
    `  Version:\t${server.Version}`,
    `  API version:\t${detail('ApiVersion')} (minimum version ${detail('MinAPIVersion')})`,
    `  Go version:\t${detail('GoVersion')}`,
    `  Git commit:\t${detail('GitCommit')}`,
    `  Built:\t${detail('BuildTime')}`,
    `  OS/Arch:\t${detail('Os')}/${detail('Arch')}`,
    `  Experimental:\t${detail('Experimental')}`,
  ];
}
