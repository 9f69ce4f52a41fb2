// Decides whether a server speaks the protocol that its client uses.
import type { Container } from '../../simulation/daemon';
import { hasTls } from '../../simulation/daemon/guest';
import { imageFacts } from '../../simulation/daemon/images/facts';
import { findImageByScheme, schemesOf } from '../../simulation/daemon/images/software';

const synonyms = new Map([
  ['ws', 'http'],
  ['wss', 'https'],
]);

const webPorts = new Map([
  ['http', 80],
  ['https', 443],
]);
const webProtocols = new Set(['http', 'https', 'h2c', 'fastcgi', 'uwsgi', 'scgi']);
const phpFpm = /\bfpm\b/;

/** Returns the port that a URL means if it names none. */
export function findSchemePort(scheme: string): number | undefined {
  const image = findImageByScheme(scheme);
  return image ? imageFacts(image).ports?.value[0] : webPorts.get(synonyms.get(scheme) ?? scheme);
}

/** Returns false if a known server speaks another protocol on a port. Any server fits a scheme such as `tcp`. */
export function fitsProtocol(container: Container, port: number, scheme: string): boolean {
  const asked = synonyms.get(scheme) ?? scheme;
  if (!webProtocols.has(asked) && !findImageByScheme(asked)) return true;

  // A proxy may pass a database's connections on unread.
  const { site } = container;
  const passesTcp = () => site?.routes?.().some(({ servers }) => servers.some(({ protocol }) => protocol === 'tcp'));
  return schemesOn(container, port).includes(asked) || passesTcp() === true;
}

function schemesOn({ definition, config, argv, site }: Container, port: number): readonly string[] {
  if (phpFpm.test(`${config.Image} ${argv[0]}`)) return ['fastcgi'];

  // A port that the image doesn't list replaces its main port.
  const { software, ports } = imageFacts(definition);
  const isMain = !ports?.value.slice(1).includes(port);
  const schemes = schemesOf(software);
  if (isMain && !schemes.includes('http')) return schemes;

  return [hasTls(site, port) ? 'https' : 'http'];
}
