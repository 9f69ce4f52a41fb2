import applications from './applications.json';
import databases from './databases.json';
import demos from './demos.json';
import development from './development.json';
import monitoring from './monitoring.json';
import systems from './systems.json';
import web from './web.json';

/** The built-in entries as raw JSON. Each is parsed on first use. */
export const catalogueEntries: ReadonlyMap<string, { readonly name: string }> = new Map(
  [...systems, ...web, ...demos, ...databases, ...monitoring, ...development, ...applications].map((entry) => [
    entry.name,
    entry,
  ]),
);

/**
 * Returns the name of an image's entry. LinuxServer's images are the same on several registries, and Bitnami has moved
 * its versions to another account.
 */
export const plainName = (name: string): string =>
  name.replace(/^(?:lscr|ghcr)\.io\/(?=linuxserver\/)/, '').replace(/^bitnamilegacy\//, 'bitnami/');

type Named = { readonly site?: string; readonly server?: string };
type Entry = { readonly behaviour?: Named; readonly variants?: Record<string, Entry> };

const behavioursOf = ({ behaviour = {}, variants = {} }: Entry): Named[] => [
  behaviour,
  ...Object.values(variants).flatMap(behavioursOf),
];
const behaviours = ([...catalogueEntries.values()] as Entry[]).flatMap(behavioursOf);
const namesOf = (field: keyof Named) => [...new Set(behaviours.flatMap((behaviour) => behaviour[field] ?? []))];

/** The server names that the catalogue uses, which a user's description may use too. */
export const serverNames = { site: namesOf('site'), server: namesOf('server') };
