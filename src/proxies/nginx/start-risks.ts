// Finds harmless directives whose values or combinations may keep the real nginx from starting. They concern all routes.

import { isAtOrBelow } from '../../formats/paths';
import { settingList } from '../../formats/proxies/known-settings';
import { nginxFormsOf } from '../../formats/proxies/nginx/table';
import {
  certbotOptions,
  hasNginxValueRule,
  isValidForNginx,
  mayRepeatInNginx,
} from '../../formats/proxies/nginx/understood';
import type { Process } from '../../simulation/unix';
import { normalizePath } from '../../simulation/unix/files/file-system';
import type { Directive } from './conf';
import { namedArgument, nginxDirectivesNamed } from './conf';
import type { Scope } from './request';
import { directiveArguments } from './request';

const readsFile = settingList(
  'ssl_{certificate,certificate_key,trusted_certificate,dhparam,client_certificate,crl,password_file}',
);
/** nginx refuses these beside certbot's file, which has them too. */
const isSetByCertbot = settingList('ssl_{session_timeout,session_tickets,prefer_server_ciphers,ciphers}');
const writesFile = settingList(
  '{access,error}_log=/(?!dev/|proc/|var/log/nginx/[^/]*$).* *_{cache,temp}_path=/(?!var/cache/nginx/[^/]*$).*',
);
const keyFile = /\.(?:pem|crt|key)$/;
const usesCache = /^(?:proxy|fastcgi|uwsgi)_cache$/;
const bufferSetting = /^(proxy|fastcgi|uwsgi)_(?:buffers|buffer_size|busy_buffers_size|\w*temp_file\w*)$/;
const nesting = /^(?:if|limit_except|location|server)$/;
const pageSize = 4_096;

/** Returns the names of the risky directives in the innermost block of a scope, and in the blocks within it. */
export function startRisks(scope: Scope, process: Process): string[] {
  const seen = new Set<string>();
  return (scope[0] ?? []).flatMap((directive) => {
    const { name, block } = directive;
    if (name === 'upstream') return startRisks([block ?? [], ...scope], process);
    if (block && nesting.test(name)) return startRisks([block, ...scope], process);

    const isDuplicate = seen.has(name) && !mayRepeatInNginx(name);
    seen.add(name);
    return isDuplicate || !isAccepted(directive, scope, process) ? name : [];
  });
}

function isAccepted({ name, args }: Directive, scope: Scope, process: Process): boolean {
  const [first = ''] = args;
  const hasZone = (definer: string, key: string, zone: string) =>
    nginxDirectivesNamed(scope.at(-1), definer).some((line) => namedArgument(line.args, key).startsWith(`${zone}:`));

  if (!nginxFormsOf(name)) return false;
  if (hasNginxValueRule(name) && !isValidForNginx(name, args.join(' '))) return false;
  if (readsFile(name)) return isProvided(first, process);
  if (name === 'include' && certbotOptions.test(first))
    return isProvided(first, process) && !scope[0]?.some((other) => isSetByCertbot(other.name));
  if (writesFile(name, first)) return mayBeFolder(normalizePath(`${first}/..`), process);
  if (name === 'add_header') return (args[2] ?? 'always') === 'always';
  if (name === 'limit_req') return hasZone('limit_req_zone', 'zone', namedArgument(args, 'zone'));
  if (name === 'limit_conn') return hasZone('limit_conn_zone', 'zone', first);
  if (usesCache.test(name)) return first === 'off' || hasZone(`${name}_path`, 'keys_zone', first);

  const [, module] = bufferSetting.exec(name) ?? [];
  return module === undefined || buffersFit(module, scope);
}

/** Returns true if a file of TLS exists, or belongs in a mounted folder that only the real nodes have filled. */
function isProvided(file: string, { fs, machine }: Process): boolean {
  const path = normalizePath(file, '/etc/nginx');
  if (fs.exists(path)) return true;

  const folder = normalizePath(`${path}/..`);
  const isFilled = fs.isFolder(folder) && fs.list(folder).some((name) => keyFile.test(name));
  return !isFilled && (machine?.mounts.some(({ target }) => isAtOrBelow(path, target)) ?? false);
}

/** A folder of the nodes or of a file server is assumed to have what a service needs. A new volume is empty. */
function mayBeFolder(path: string, { fs, machine }: Process): boolean {
  const unseen = machine?.mounts.filter(({ assumed, disk }) => assumed || disk?.device.includes('/')) ?? [];
  return fs.isFolder(path) || unseen.some(({ target }) => isAtOrBelow(path, target));
}

function bytesOf(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  return Number.parseInt(text, 10) * 1_024 ** ('kmg'.indexOf(text.slice(-1).toLowerCase()) + 1);
}

/** Returns true if the buffers of a module such as `proxy` have the proportions that nginx demands. */
function buffersFit(module: string, scope: Scope): boolean {
  const given = (name: string, at = 0) => bytesOf(directiveArguments(scope, `${module}_${name}`)?.[at]);
  const count = given('buffers') ?? 8;
  const each = given('buffers', 1) ?? pageSize;
  const forHeaders = given('buffer_size') ?? pageSize;
  const largest = Math.max(each, forHeaders);
  const busy = given('busy_buffers_size') ?? 2 * largest;
  const others = [busy, given('temp_file_write_size') ?? largest, given('max_temp_file_size') || largest];

  return forHeaders >= 1_024 && busy <= (count - 1) * each && others.every((bytes) => bytes >= largest);
}
