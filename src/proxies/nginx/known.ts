// Names the directives of nginx on a trial request's way that the simulation doesn't understand.

import { nginxFormsOf } from '../../formats/proxies/nginx/table';
import { isSteeringSwitch, understoodByNginx, understoodInNginxUpstream } from '../../formats/proxies/nginx/understood';
import type { Directive } from './conf';
import { nginxDirectivesNamed } from './conf';
import { readLocation } from './locations';
import { isPortableRegex } from './regex';
import type { Scope } from './request';

const dockerResolver = /^(?:127\.0\.0\.11(?::53)?|\w+=.*)$/;

function patternsOf(directive: Directive): readonly string[] {
  const { name, args } = directive;
  if (name === 'rewrite') return args.slice(0, 1);
  if (name !== 'location') return [];

  const { sign, text } = readLocation(directive);
  return sign.startsWith('~') ? [text] : [];
}

function isKnown(directive: Directive): boolean {
  const { name, args } = directive;
  const forms = nginxFormsOf(name);
  if (!forms) return false;

  // The table checks a switch's value, so nginx certainly accepts that line.
  const isSwitch = forms.every(([, takes]) => takes === 'f');
  if (isSwitch && !isSteeringSwitch(name)) return true;

  return understoodByNginx(name, args.join(' ')) && patternsOf(directive).every(isPortableRegex);
}

/** Caches each block's unknown directives, because all requests pass the `http` block. */
const unknownByBlock = new WeakMap<readonly Directive[], readonly string[]>();

function unknownIn(block: readonly Directive[]): readonly string[] {
  const names = block.filter((directive) => !isKnown(directive)).map(({ name }) => name);

  // The simulation doesn't tell IPv6 from IPv4 here, and it passes a request on without looking for files first.
  const listens = nginxDirectivesNamed(block, 'listen');
  if (listens.length > 0 && listens.every(({ args }) => args[0]?.startsWith('['))) names.push('listen');
  const passes = block.some(({ name }) => name.endsWith('_pass'));
  if (passes && nginxDirectivesNamed(block, 'try_files').length > 0) names.push('try_files');

  unknownByBlock.set(block, names);
  return names;
}

/** Returns the names of the unknown directives in the blocks that apply to a request. */
export const unknownDirectives = (scope: Scope): string[] =>
  scope.flatMap((block) => unknownByBlock.get(block) ?? unknownIn(block));

export const unknownInUpstream = ({ block = [] }: Directive): string[] =>
  block.filter(({ name, args }) => !understoodInNginxUpstream(name, args.join(' '))).map(({ name }) => name);

/** Returns true if a `resolver` asks only Docker's DNS server, as the simulation does. */
export const isDockerResolver = (args: readonly string[] | undefined): boolean =>
  args?.every((word) => dockerResolver.test(word)) ?? false;
