// Finds the services that another one names, in its settings or in the files that it gets.
import { imageFacts, likelySoftware } from '../simulation/daemon/images/facts';
import { readContents } from '../stack/checks/contents';
import { referencesIn } from '../stack/checks/discovery/references';
import type { ServiceText } from '../stack/checks/discovery/texts';
import { serviceTexts } from '../stack/checks/discovery/texts';
import { StackView } from '../stack/checks/stack-view';
import type { ComposeService } from '../stack/compose/types';
import type { Draft } from './draft';
import { readSettingFiles } from './setting-files';

const word = /[\w.-]+/g;

export function servesPages({ image }: ComposeService): boolean {
  const { role } = likelySoftware(imageFacts(image));
  return role === 'proxy' || role === 'web-server';
}

/** A word counts only where a host can stand, so that `manage.py migrate` doesn't make a server of `migrate`. */
export async function findCalledServices(draft: Draft): Promise<Set<string>> {
  const { loaded, name: stack } = draft.view();
  const view = new StackView(loaded, stack, { contents: await readContents(loaded, draft.readBytes) });
  const owners = listOwners(view);
  const names = { isKnown: (host: string) => owners.has(host.toLowerCase()), suggestName: () => undefined };
  const called = new Set<string>();

  for (const [name, service] of view.services) {
    const files = [...(await readSettingFiles(draft, view, service)).values()];
    const lines = files.flatMap((text) => text.split('\n'));
    const texts = [...serviceTexts(view, name), ...lines.map(toCommandText)];

    const hosts = [
      ...texts.flatMap((text) => referencesIn(text, names)).map(({ host }) => host),
      ...(servesPages(service) ? (files.join(' ').match(word) ?? []) : []),
      ...(service.links ?? []).map((link) => link.split(':')[0] ?? ''),
    ];
    for (const owner of hosts.flatMap((host) => owners.get(host.toLowerCase()) ?? []))
      if (owner !== name) called.add(owner);
  }
  return called;
}

const toCommandText = (text: string): ServiceText => ({
  place: 'command',
  path: [],
  key: '',
  text,
  offset: 0,
  before: '',
});

/** Returns the services by each name under which Compose finds them, in lower case. */
function listOwners({ services }: StackView): Map<string, string[]> {
  const owners = new Map<string, string[]>();

  for (const [service, { container_name: container, hostname, networks = {} }] of services) {
    const aliases = Object.values(networks).flatMap((network) => network?.aliases ?? []);
    for (const name of [service, container, hostname, ...aliases].flatMap((own) => own?.toLowerCase() ?? []))
      owners.set(name, [...(owners.get(name) ?? []), service]);
  }
  return owners;
}
