// Finds out whether any service on a network asks for a name. A name that nobody uses can't send a request astray.
import type { Service } from '../../../api';
import { decodeUtf8File } from '../../../formats/text';
import { fromBase64 } from '../../../simulation/runtime/base64';
import type { ClusterView } from '../cluster/cluster-view';
import type { FileContents } from '../contents';
import { settingFiles } from '../contents';
import type { StackView } from '../stack-view';
import { bareName } from './names';
import { referencesIn } from './references';
import type { Place, ServiceText } from './texts';
import { serviceTexts } from './texts';

const textOf = (place: Place, key: string, text: string): ServiceText => ({
  place,
  key,
  text,
  before: '',
  path: [],
  offset: 0,
});

const decoded = (data: string | null | undefined): string => decodeUtf8File(fromBase64(data ?? ''));

/** Matches `KEY=value` and `key: value` at the start of a line. */
const setting = /^[ \t-]*([\w.-]+)[ \t]*(?:=|: )[ \t]*['"]?(.*?)['"]?$/gm;
/** Matches a proxy's directive with its servers, which may have neither a scheme nor a port. */
const upstream = /\b(?:\w+_pass|reverse_proxy|server|server-template|set|to)[ \t]+([^;{\n]+)/g;
const comment = /^[ \t]*#.*/gm;

const settingsIn = (text: string): ServiceText[] =>
  [...text.matchAll(setting)].map(([, key = '', value = '']) => textOf('environment', key, value));

/** Returns the parts of a configuration file that may have addresses. Its format is unknown. */
function textsOfFile(file: string): ServiceText[] {
  const text = file.replace(comment, '');
  return [
    ...text.split('\n').map((line) => textOf('command', '', line)),
    ...settingsIn(text),
    ...[...text.matchAll(upstream)].map(([, servers = '']) => textOf('environment', 'servers', servers)),
  ];
}

/** Returns the texts of a stack's services on one of its networks, with those of their files. */
export function stackTextsOn(view: StackView, key: string, contents: FileContents): ServiceText[] {
  return view.services
    .filter(([, service]) => view.networksOf(service).includes(key))
    .flatMap(([name, service]) => [...serviceTexts(view, name), ...textsOfFile(settingFiles(view, service, contents))]);
}

/** Returns the texts of the running services on a network, with those of their configs. */
export function runningTextsOn(
  { services = [], networks = [], configs = [] }: Pick<ClusterView, 'services' | 'networks' | 'configs'>,
  network: string,
): ServiceText[] {
  const id = networks.find(({ Name }) => Name === network)?.Id;
  const isAttached = ({ Spec }: Service) =>
    (Spec.TaskTemplate.Networks ?? Spec.Networks ?? []).some(({ Target }) => Target === network || Target === id);
  const files = new Map(configs.map(({ Spec }) => [Spec.Name, Spec.Data]));

  return services.filter(isAttached).flatMap(({ Spec }) => {
    const { Env, Command, Args, Healthcheck, Configs } = Spec.TaskTemplate.ContainerSpec ?? {};
    return [
      ...(Env ?? []).flatMap(settingsIn),
      textOf('command', '', [...(Command ?? []), ...(Args ?? [])].join(' ')),
      textOf('healthcheck', '', (Healthcheck?.Test ?? []).join(' ')),
      ...Object.entries(Spec.Labels ?? {}).map(([key, value]) => textOf('label', key, value)),
      ...(Configs ?? []).flatMap(({ ConfigName = '' }) => textsOfFile(decoded(files.get(ConfigName)))),
    ];
  });
}

/** True if one of the texts has this name as a host, also as `tasks.NAME` or `NAME.NETWORK`. */
export function usesName(texts: readonly ServiceText[], name: string, network: string): boolean {
  const wanted = name.toLowerCase();
  const isKnown = (host: string) => [wanted, `${wanted}.${network.toLowerCase()}`].includes(bareName(host));

  return texts.some(
    (text) =>
      text.text.toLowerCase().includes(wanted) &&
      referencesIn(text, { isKnown, suggestName: () => undefined }).some(({ host }) => isKnown(host)),
  );
}
