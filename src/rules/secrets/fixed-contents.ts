// biome-ignore-all lint/suspicious/noTemplateCurlyInString: stack files have variables of their own

import type { Fix } from '../../problems/fix';
import type { Problem } from '../../problems/problem';
import { fromBase64 } from '../../simulation/runtime/base64';
import type { FileContents } from '../../stack/checks/contents';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { valueAt } from '../../stack/checks/stack-view';
import { variablesIn } from '../../stack/compose/template';
import type { ComposeFileObject } from '../../stack/compose/types';
import { scopedName } from '../../stack/convert/namespace';
import { editFix } from '../../stack/fixes/fix';
import { fitsFingerprint } from '../../stack/snapshot/fingerprint';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import type { ChangeFacts } from '../on-copy';
import { effectOf } from '../on-copy';
import type { DeclaredObject } from './running-objects';
import { findRunningObjects } from './running-objects';

export const fixedContents: Cause = {
  code: 'fixed-contents',
  provenBy: 'docker',
  errorTexts: [/only updates to Labels are allowed/i],
  whileRunning: 'settled',
  inFiles: checkChangedObjects,
  onCopy: findUnversionedEdits,
  clashesWithSwarm: true,
  page: {
    title: 'You can’t change the contents of secrets and configs',
    what: 'The deployment fails with "only updates to Labels are allowed", and services keep the old contents.',
    rule: 'You can’t change a secret or config after you create it. The swarm never shows the contents of secrets, so Swarmscope can’t tell whether your file differs.',
    details: [
      'With `--base`, Swarmscope compares the file with its version in that commit, unless the name has a variable.',
    ],
    fix: 'Give the secret or config a new name for each change. Docker then updates the services that use it. Or deploy with `swarmscope deploy`, which creates the next version itself.',
    example: 'configs:\n  site:\n    name: site-${VERSION}\n    file: ./site.conf',
  },
};

/** The copy lacks the contents of secrets, and like the engine it takes a changed driver without an error. */
function* findUnversionedEdits({ versions = [], refusal }: ChangeFacts): Generator<Problem> {
  for (const { name, replaces } of refusal === undefined ? versions : []) {
    if (name !== replaces) continue;

    const message = say(
      '{0} has changed, but gets no new version, because no service of the stack mounts it or its name is too long.',
      name,
    );
    yield { ...effectOf(fixedContents, [], message, say('Give it a new name.')), level: 'failure' };
  }
}

/**
 * Reports an existing secret or config whose contents may differ. Only labels can change, so the deployment would fail.
 */
function checkChangedObjects(facts: FileFacts, report: Report): void {
  if (facts.isOwnDeployment) return;

  const running = findRunningObjects(facts);
  for (const declared of running) checkChange(facts, report, declared);

  // A swarm that has the object knows better than the base what it contains.
  for (const kind of ['secrets', 'configs'] as const) {
    const isRunning = (key: string) => running.some((one) => one.kind === kind && one.key === key && one.existing);
    for (const [key, object] of Object.entries(facts.view.config[kind]))
      if (!isRunning(key)) checkAgainstBase(facts, report, kind, key, object);
  }
}

type Kind = DeclaredObject['kind'];

function checkAgainstBase(facts: FileFacts, report: Report, kind: Kind, key: string, object: ComposeFileObject): void {
  const { view, contents, earlier } = facts;
  // A variable in the name may stand for the version.
  if (!earlier || hasVariableInName(view, kind, key)) return;

  const nameOf = (declared: string, { name }: ComposeFileObject) => name ?? scopedName(view.name ?? 'STACK', declared);
  const name = nameOf(key, object);
  const [, old] = Object.entries(earlier.config[kind]).find((entry) => nameOf(...entry) === name) ?? [];
  const before = readObject(old, earlier.contents);
  const after = readObject(object, contents);
  if (!before || !after || before === after) return;

  const message = say(
    'The file of "{0}" changes, but its name stays. Docker refuses that, because secrets and configs can’t be changed. Give it a new name, or deploy with swarmscope deploy.',
    key,
  );
  report.add(view, [kind, key], 'failure', message, { key: true, fixes: renamingFixes(facts, kind, key, name) });
}

const readObject = (object: ComposeFileObject | undefined, contents: FileContents) =>
  object?.file && !object.external ? contents.get(object.file) : undefined;

function hasVariableInName(view: StackView, kind: Kind, key: string): boolean {
  const path = [kind, key, 'name'];
  return variablesIn(String(valueAt(view.sourceOf(path).raw, path) ?? '')).length > 0;
}

const versionSuffix = /^(.*[-_.]v)(\d{1,6})$/i;

/** Sets `name` and keeps the key, because the key is the default path in the container. */
function renamingFixes({ view, cluster }: FileFacts, kind: Kind, key: string, name: string): Fix[] {
  if (hasVariableInName(view, kind, key)) return [];

  const taken = new Set([
    ...(cluster?.[kind] ?? []).map(({ Spec }) => Spec.Name),
    ...Object.values(view.config[kind]).map((object) => object.name),
  ]);
  const [, stem = `${name}-v`, current = '1'] = versionSuffix.exec(name) ?? [];
  let version = Number(current) + 1;
  while (taken.has(stem + version)) version++;

  const next = stem + version;
  if (next.length > maxNameLength) return [];

  const title = say('Set "name: {0}" for "{1}"', next, key);
  return [editFix(view.sourceOf([kind, key]), title, (yaml) => yaml.set([kind, key, 'name'], next))];
}

/** The engine refuses a longer name for a secret or config. */
const maxNameLength = 64;

function checkChange(facts: FileFacts, report: Report, { kind, key, object, existing }: DeclaredObject): void {
  const { view, cluster, contents } = facts;
  if (object.external || !object.file || !existing) return;

  // A snapshot has fingerprints of the configs instead of their contents.
  const known = cluster?.fingerprints?.[existing.Name];
  const data = contents.get(object.file);
  if (kind === 'configs' && data && (existing.Data ?? known) !== undefined) {
    if (known ? fitsFingerprint(fromBase64(data), known) : data === existing.Data) return;
    const message = say(
      '"{0}" already exists with different contents, and secrets and configs can’t be changed. Give it a new name, or deploy with swarmscope deploy.',
      existing.Name,
    );
    const fixes = renamingFixes(facts, kind, key, existing.Name);
    report.add(view, [kind, key], 'failure', message, { key: true, isAboutCluster: true, fixes });
    return;
  }
  const message = say(
    'The secret or config "{0}" exists already. If its file has changed, the deployment fails unless you use a new name.',
    existing.Name,
  );
  report.add(view, [kind, key], 'note', message, { key: true, isAboutCluster: true });
}
