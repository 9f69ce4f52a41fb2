// Finds out what the dollar signs in a stack file are meant for.

import { isSetByScript } from '../../formats/script-variables';
import { memoizeByObject } from '../../simulation/runtime/once';
import { serviceFacts } from '../../stack/checks/effective-service';
import type { TextRange } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { valueAt } from '../../stack/checks/stack-view';
import type { Template } from '../../stack/compose/interpolate';
import { findPlaceholder } from '../../stack/compose/rendering';
import { variablesIn } from '../../stack/compose/template';
import type { UnsetVariable } from '../../stack/compose/unknown';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { Path } from '../../stack/yaml/values';

/** Returns the strings of all files that contain a dollar sign. */
export const listTemplates = ({ loaded }: StackView): Template[] =>
  loaded.sources.flatMap(({ templates }) => templates);

/** Returns the range of a part of a string as it is written. That may parse the file again, so only a problem asks. */
export function rangeInTemplate(view: StackView, path: Path, start: number, end: number): TextRange | undefined {
  const { verbatim } = view.sourceOf(path).document.locate(path);
  return verbatim && { start: verbatim.start + start, end: verbatim.start + end };
}

export interface UnsetUse extends UnsetVariable {
  /** Who is meant to give it a value. A `tool` fills in a template before Docker reads it. */
  readonly filledBy: 'deployer' | 'container' | 'tool';
}

/** Returns the uses of unset variables, up to the first use of each that the deployer or a tool has to fill in. */
export const listUnsetUses = memoizeByObject((view: StackView) => {
  const uses: UnsetUse[] = [];
  const listed = new Set<string>();

  for (const use of view.loaded.unset) {
    if (listed.has(use.name) || isOfHash(view, use.path, use.name)) continue;

    const filledBy = findFiller(view, use);
    if (filledBy !== 'container') listed.add(use.name);
    uses.push({ ...use, filledBy });
  }
  return uses;
});

function findFiller(view: StackView, { name, path }: UnsetVariable): UnsetUse['filledBy'] {
  if (findPlaceholder(view.loaded, name)) return 'tool';
  return isForContainer(view, path, name) ? 'container' : 'deployer';
}

/** Matches password hashes as `htpasswd` and `mkpasswd` write them, with unescaped dollar signs. */
export const passwordHash = /(?<!\$)\$(?:apr1|2[abxy]|5|6|g?y|argon2id?)\$[^\s'",]+/g;

function isOfHash(view: StackView, path: Path, name: string): boolean {
  const raw = valueAt(view.sourceOf(path).raw, path);
  const hashes = typeof raw === 'string' ? (raw.match(passwordHash) ?? []) : [];
  return hashes.some((text) => variablesIn(text).some((use) => use.name === name));
}

/** Returns true if a command or health check uses a variable that its own service sets. */
function isForContainer(view: StackView, path: Path, name: string): boolean {
  const [section, service, key, part] = path;
  const isRun = key === 'command' || key === 'entrypoint' || (key === 'healthcheck' && part === 'test');
  if (section !== 'services' || !isRun) return false;
  if (isOfScript(view, path, name)) return true;

  const own = view.loaded.config.services[String(service)]?.environment?.[name];
  if (own === undefined) return false;

  // Without a shell, only the deployer's environment can fill in a variable that the service takes from there too.
  return isReadByShell(view, path) || (own !== null && !hasUnknownPart(own));
}

/** Returns true if a script sets a variable itself before its first use. */
function isOfScript(view: StackView, path: Path, name: string): boolean {
  const raw = valueAt(view.sourceOf(path).raw, path);
  const first = typeof raw === 'string' ? variablesIn(raw).find((use) => use.name === name) : undefined;
  return first !== undefined && isSetByScript(name, String(raw).slice(0, first.start));
}

const shellProgram = /(?:^|\/)(?:(?:a|ba|da|k|z)?sh|su)$/;
const scriptFlag = /^-[a-z]*c[a-z]*$/;

/** Returns true if a command or health check runs a shell's script. Docker itself expands no variables. */
export function isReadByShell(view: StackView, [, name, key]: Path): boolean {
  const service = view.config.services[String(name)] ?? {};
  const { entrypoint = serviceFacts(service).definition?.entrypoint ?? [], command = [], healthcheck } = service;
  const words = key === 'healthcheck' ? (healthcheck?.test ?? []) : [...entrypoint, ...command];
  if (words[0] === 'CMD-SHELL') return true;

  const shell = words.findIndex((word) => shellProgram.test(word));
  return shell >= 0 && words.slice(shell).some((word) => scriptFlag.test(word));
}
