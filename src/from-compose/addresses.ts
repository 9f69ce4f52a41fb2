// A swarm gives no task a fixed address. Those who use one get the service's name, if a name can stand there.
import { say } from '../formats/message';
import { addAlias } from '../stack/fixes/networks';
import { relativePath } from '../stack/project/disk';
import { changeTexts } from '../stack/yaml/texts';
import type { Path } from '../stack/yaml/values';
import { isMap } from '../stack/yaml/values';
import type { Draft } from './draft';
import { readSettingFiles } from './setting-files';

interface FixedAddress {
  readonly owner: string;
  /** The address as the file has it, which may be with variables. */
  readonly written: string;
  readonly address: string;
}

const addressKeys = ['ipv4_address', 'ipv6_address'];
const textKeys = ['environment', 'command', 'entrypoint', 'healthcheck', 'labels', 'logging', 'dns'];
/** Matches the text before an address that a client connects to. */
const beforeHost = /(?::\/\/|@|(?:host|hostname|server|addr|address)["']?[= ])$/i;
const port = /^:\d/;
const hostEntry = /^([^:=]+)[:=](.*)$/;

const patternFor = (address: string) => new RegExp(`(?<![\\w.])${RegExp.escape(address)}(?!\\w|\\.\\d)`, 'g');
const mentions = (text: string, address: string): boolean => patternFor(address).test(text);

export async function followAddresses(draft: Draft): Promise<void> {
  const { yaml } = draft;
  const paths = draft.names().flatMap((name) => {
    const networks = yaml.get(['services', name, 'networks']);
    const keys = Object.keys(isMap(networks) ? networks : {});
    return keys.flatMap((network) => addressKeys.map((key) => ['services', name, 'networks', network, key]));
  });
  const fixed = paths.filter((path) => typeof yaml.get(path) === 'string');
  const addresses = fixed.map((path) => ({
    owner: String(path[1]),
    written: String(yaml.get(path)),
    address: draft.resolve(yaml.get(path)),
  }));
  for (const path of fixed) draft.drop(path);

  for (const address of addresses) {
    for (const user of draft.names()) {
      aliasExtraHosts(draft, user, address);
      for (const key of textKeys) replaceAddress(draft, ['services', user, key], address);
    }
  }
  if (addresses.length > 0) await searchFiles(draft, addresses);
}

function aliasExtraHosts(draft: Draft, user: string, { owner, address }: FixedAddress): void {
  const path = ['services', user, 'extra_hosts'];
  const hosts = draft.yaml.get(path);
  const entries = isMap(hosts)
    ? Object.entries(hosts).map(([host, value]) => ({ key: host, host, value }))
    : draft.yaml.items(path).map((item, key) => {
        const [, host = '', value = ''] = hostEntry.exec(draft.resolve(item)) ?? [];
        return { key, host, value };
      });
  const matching = entries.filter(({ value }) => draft.resolve(value) === address);

  for (const { key, host } of matching.toReversed()) {
    draft.commit();
    if (host !== owner && !addAlias(draft.yaml, draft.view(), owner, host)) {
      reportUse(draft, path, 'extra_hosts', { owner, address });
      continue;
    }

    draft.yaml.remove(Object.keys(draft.yaml.get(path) ?? {}).length > 1 ? [...path, key] : path);
    draft.changes.add(
      path,
      say(
        '"{0}" was removed from "extra_hosts", because the swarm’s DNS resolves it to the service "{1}".',
        host,
        owner,
      ),
    );
    if (host !== owner) draft.routine.add(['services', owner, 'aliases', host], ['aliases', host]);
  }
}

function replaceAddress(draft: Draft, path: Path, fixed: FixedAddress): void {
  const { owner, written, address } = fixed;
  const key = String(path.at(-1));
  // A server binds to its own address, and a node resolves no service's name for a log driver.
  const takesName = path[1] !== owner && key !== 'dns' && key !== 'logging';

  const before = { value: draft.yaml.get(path) ?? null };
  const after = changeTexts(before, (text, place) => {
    const toName = (found: string, at: number, whole: string) => {
      const isHost =
        beforeHost.test(`${place.at(-1)}=${whole.slice(0, at)}`) || port.test(whole.slice(at + found.length));
      return takesName && isHost ? owner : found;
    };
    const result = text.replace(patternFor(written), toName).replace(patternFor(address), toName);

    if (mentions(draft.resolve(result), address)) reportUse(draft, path, key, fixed);
    return result;
  });
  if (after === before) return;

  draft.yaml.set(path, after.value);
  draft.changes.add(path, say('"{0}" has "{1}" in place of "{2}".', key, owner, address), {
    explains: [[key], ...(key === 'labels' ? [['deploy', key]] : [])],
  });
}

async function searchFiles(draft: Draft, addresses: readonly FixedAddress[]): Promise<void> {
  draft.commit();
  const view = draft.view();

  for (const [name, service] of view.services) {
    for (const [file, text] of await readSettingFiles(draft, view, service, service.env_file)) {
      for (const fixed of addresses.filter(({ address }) => mentions(text, address)))
        reportUse(draft, ['services', name], relativePath(draft.around.folder, file), fixed);
    }
  }
}

function reportUse(draft: Draft, path: Path, place: string, { owner, address }: Omit<FixedAddress, 'written'>): void {
  draft.obstacles.add(
    path,
    say('"{0}" has the address {1}, but a swarm gives "{2}" no fixed address.', place, address, owner),
    { explains: [] },
  );
}
