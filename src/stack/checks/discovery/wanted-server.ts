// Tells from an address which kind of server its client wants.
import type { ImageFacts } from '../../../simulation/daemon/images/facts';
import type { Software } from '../../../simulation/daemon/images/software';
import { schemesOf } from '../../../simulation/daemon/images/software';

const anyDatabaseVariable = /(^|_)(db|database)(_|$)/i;

/** Returns true if a variable's name, such as `PGHOST` or `DB_HOST`, stands for a kind of server. */
export function namesServer(variable: string, { role, variableWords = [] }: Software): boolean {
  if (role === 'database' && anyDatabaseVariable.test(variable)) return true;

  // A short word must start a part of the name, or `pg` would match `JPG_HOST`.
  const name = `_${variable.toLowerCase()}`;
  return variableWords.some((word) => name.includes(word.length < 4 ? `_${word}` : word));
}

/** Matches the word for the host in a variable's name, as in `PGHOST`, `DB_HOST_NAME` and `DB_HOST_READ`. */
const hostWord = /(?:host(?:_?name)?|addr(?:ess)?|server|ur[il])$|(?<=_)host(?=_)/i;

/** Finds `DB_PORT` for `DB_HOST` or `DB`. A variable named just PORT holds the service's own port. */
export function findPortVariable(key: string, names: readonly string[]): string | undefined {
  const sibling = (hostWord.test(key) ? key.replace(hostWord, 'port') : `${key}_port`).toLowerCase();
  if (key === '' || sibling === 'port') return undefined;

  return names.find((name) => [sibling, `${sibling}_number`].includes(name.toLowerCase()));
}

export interface Address {
  readonly scheme?: string | undefined;
  readonly port?: number | undefined;
  /** The name of the variable that holds the address. */
  readonly variable: string;
}

/**
 * Returns true if a known server speaks the protocol that an address asks for: by its scheme, or else its port, or else
 * its variable. HTTP says nothing, because most servers speak it.
 */
export function isWantedServer({ scheme = 'tcp', port, variable }: Address, { software, ports }: ImageFacts): boolean {
  const schemes = schemesOf(software);
  if (schemes.includes('http')) return false;

  // A scheme may name a driver too, as in `postgresql+asyncpg`.
  if (scheme !== 'tcp') return scheme.split('+').some((part) => schemes.includes(part));
  return port === undefined ? namesServer(variable, software) : ports?.value[0] === port;
}
