// The directives that make nginx resolve a server's name while it runs, and change nothing else about the route.
// biome-ignore lint/style/noRestrictedImports: users read the pattern, and RegExp.escape writes hex codes
import { escapeRegExp } from 'es-toolkit/string';
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';
import { readLocation } from './locations';

const resolver = 'resolver 127.0.0.11 valid=5s;';
/** Splits the argument of a pass into its scheme, and what follows the server. */
const passArgument = /^(\w+:\/\/)?\$?[^/$]*(.*)$/;

/** The directive that names a server, with its location and the `upstream` block that it refers to. */
export interface PassPlace {
  readonly pass: Directive;
  readonly location: Directive | undefined;
  readonly group?: Directive | undefined;
}

export function runtimeResolverAdvice(host: string, port: number, { pass, location, group }: PassPlace): string {
  const servers = nginxDirectivesNamed(group?.block, 'server');
  if (group && servers.length > 1) {
    const lines = servers.map(({ args }) => `server ${[...new Set([...args, 'resolve'])].join(' ')};`);
    return `zone ${group.args[0]} 64k; ${resolver} ${lines.join(' ')} (in the upstream ${group.args[0]}, with nginx 1.27.3 or later)`;
  }

  const [written = ''] = pass.args;
  const usualScheme = location && pass.name === 'proxy_pass' ? 'http://' : '';
  const [, scheme = usualScheme, path = ''] = passArgument.exec(written) ?? [];
  const target = `${pass.name} ${scheme}$backend:${port}`;
  const lines = [resolver, `set $backend ${host};`];

  // With a variable, nginx no longer replaces the location's prefix by the path, so a rewrite has to do that.
  const prefix = location && readLocation(location).text;
  if (written.includes('$')) lines.push(`${target}${path};`);
  else if (path === '' || path === prefix || prefix === undefined) lines.push(`${target};`);
  else lines.push(`rewrite ^${escapeRegExp(prefix)}(.*)$ ${path}$1 break;`, `${target};`);

  // nginx looks for an upstream of that name before it asks the resolver.
  const notes = [`likewise in every location that names ${host}`];
  if (group?.args[0] === host) notes.push(`remove the upstream ${host}`);
  if (nginxDirectivesNamed(location?.block, 'rewrite').length > 0) notes.push('put "set" before the first "rewrite"');
  return `${lines.join(' ')} (${notes.join('; ')})`;
}
