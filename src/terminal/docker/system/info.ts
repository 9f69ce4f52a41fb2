import { Template, TemplateError } from '../../../formats/template';
import { UnreachableError } from '../api';
import type { Cli, Handler } from '../cli';
import { CliError } from '../errors';
import { toGoValue } from '../types/schema';
import { clientVersion } from './client';
import type { ServerInfo } from './info-text';
import { serverText } from './info-text';
import { dockerHubUser } from './registry';

export const info: Handler = async ({ cli, flags }) => {
  const format = flags.text('format');
  const Debug = cli.globals.is('debug');
  const ClientInfo = { Debug, ...(await clientVersion(cli)), Plugins: cli.plugins, Warnings: null };
  return format === ''
    ? tell(cli, ClientInfo)
    : tellInFormat(cli, ClientInfo, format === 'json' ? '{{json .}}' : format);
};

async function tell(cli: Cli, client: { readonly Version: string; readonly Context: string; readonly Debug: boolean }) {
  const plugins = cli.plugins.map(
    ({ Name, ShortDescription, Version }) =>
      `  ${Name}: ${ShortDescription} (Docker Inc.)\n    Version:  ${Version}\n    Path:     /usr/libexec/docker/cli-plugins/docker-${Name}\n`,
  );
  const listed = plugins.length > 0 ? ` Plugins:\n${plugins.join('')}` : '';
  const begin = `Client:\n Version:    ${client.Version}\n Context:    ${client.Context}\n Debug Mode: ${client.Debug}\n${listed}\nServer:\n`;
  let server: ServerInfo;
  try {
    server = await (await cli.api()).get<ServerInfo>('/info');
  } catch (error) {
    cli.out(begin);
    if (!(error instanceof CliError) || error instanceof UnreachableError) throw error;
    cli.error(`ERROR: ${error.message}\n`);
    throw new CliError('errors pretty printing info');
  }
  cli.out(
    begin + serverText(server, { user: await dockerHubUser(cli), debug: client.Debug, isNewer: await cli.isNewer() }),
  );
  for (const warning of [...(server.Swarm.Warnings ?? []), ...(server.Warnings ?? [])]) cli.error(`${warning}\n`);
  return 0;
}

async function tellInFormat(cli: Cli, ClientInfo: unknown, format: string): Promise<number> {
  let server: unknown = {};
  let problem: CliError | undefined;
  const refused: string[] = [];
  try {
    if (needsServer(format, ClientInfo)) server = await (await cli.api()).get('/info');
  } catch (error) {
    if (!(error instanceof CliError)) throw error;
    if (error instanceof UnreachableError) problem = error;
    else {
      refused.push(error.message);
      cli.error(`${error.message}\n`);
    }
  }
  const before = problem ? `${problem.message}\n` : '';
  const told = (error: unknown, prefix: string, status: number) =>
    error instanceof TemplateError ? new CliError(`${before}${prefix}${error.message}`, status) : error;
  let template: Template;
  try {
    template = new Template(format);
  } catch (error) {
    throw told(error, 'template parsing error: ', 64);
  }
  try {
    const all = { ...(server as object), ServerErrors: refused, ClientInfo };
    cli.out(`${template.execute(toGoValue(all, 'system.dockerInfo'))}\n`);
  } catch (error) {
    if (error instanceof TemplateError) cli.out(`${error.written}\n`);
    throw told(error, '', 1);
  }
  if (problem) throw problem;
  return 0;
}

/** Returns true if a template uses fields that only the engine can supply. */
function needsServer(format: string, ClientInfo: unknown): boolean {
  if (format === '{{json .}}' || !/\.[a-zA-Z]/.test(format)) return true;
  try {
    new Template(format).execute(toGoValue({ ClientInfo }, 'system.sparseInfo'));
    return false;
  } catch {
    return true;
  }
}
