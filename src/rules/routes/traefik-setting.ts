import type { SettingFault, TraefikEntry } from '../../formats/proxies/traefik/faults';
import { traefikFaults } from '../../formats/proxies/traefik/faults';
import { traefikLabelPrefix } from '../../formats/proxies/traefik/labels';
import type { ListedEntry } from '../../formats/proxies/traefik/sources';
import {
  isDecodedLabel,
  traefikFlags,
  traefikLabels,
  traefikVariablePrefix,
  traefikVariables,
} from '../../formats/proxies/traefik/sources';
import { traefikSettings } from '../../formats/proxies/traefik/table';
import { closestSpelling } from '../../formats/spelling';
import type { Level } from '../../problems/level';
import { say } from '../../stack/checks/file-problem';
import type { StackView } from '../../stack/checks/stack-view';
import { hasUnknownPart } from '../../stack/compose/unknown';
import type { Pair } from '../../stack/proxies/pairs';
import { changeWord, keyRangeOf, pairsAt } from '../../stack/proxies/pairs';
import { settingMessage, swarmModeMessage } from '../../stack/proxies/traefik-messages';
import type { Readers, TraefikSetup } from '../../stack/proxies/traefik-setup';
import { isRead } from '../../stack/proxies/traefik-setup';
import type { Cause } from '../cause';
import type { Report } from '../check/report';
import type { FileFacts } from '../in-files';
import { listLabelSets } from './label-sets';
import { proxyError } from './proxy-error';

export const badTraefikSetting: Cause = {
  code: 'traefik-setting',
  provenBy: 'files',
  errorTexts: [/field not found, node: /],
  leadsTo: proxyError,
  whileRunning: 'harms-requests',
  inFiles: checkSettings,
  page: {
    title: 'Traefik refuses or ignores a label, flag or variable',
    what: 'If a label is wrong, all routes of that service answer 404. If a flag or variable is wrong, Traefik exits with "field not found".',
    rule: 'Each version of Traefik knows an exact set of names, and ignores their case. Swarmscope reads the version from the tag of your Traefik image. If the project has no Traefik, only a name that no version accepts is an error. If the tag is `latest` or a version that Swarmscope doesn’t know yet, an unknown name is a warning.',
    fix: 'Correct the name or the value, or use a version of Traefik that has the setting.',
    example: 'deploy:\n  labels:\n    - traefik.http.routers.shop.entrypoints=web',
  },
};

/** Checks Traefik's labels, flags and variables against the table of its settings. */
function checkSettings(facts: FileFacts, report: Report): void {
  const { view, traefiks } = facts;
  for (const setup of traefiks)
    if (setup.traefik.stack === view && !setup.isFirstVersion) checkStatic(view, report, setup);

  for (const { labels, readers } of listLabelSets(facts)) {
    checkLabels(report, labels, readers);
    checkIgnoredLabels(report, labels);
  }
}

/** Matches a text that a shell or another tool's template will still change. */
const unfinished = /\$|\{\{/;

type Found = SettingFault & { readonly entry: ListedEntry };

function isAboutFinishedText({ kind, part, entry: [key, value] }: Found): boolean {
  if (hasUnknownPart(part.text)) return false;
  return kind === 'value' ? !unfinished.test(value) && !hasUnknownPart(value) : !unfinished.test(key);
}

/** Spells a name as the file spells the wrong one: in lower case, in upper case, or like the reference. */
function spelledLike(written: string, name: string): string {
  if (written === written.toLowerCase()) return name.toLowerCase();
  return written === written.toUpperCase() ? name.toUpperCase() : name;
}

/** A name that other releases have isn't misspelt. */
const explainRemoval = (fault: SettingFault & { readonly entry: TraefikEntry }) =>
  fault.kind === 'name' && fault.spans.length > 0 ? swarmModeMessage(fault.entry[0]) : undefined;

/** `prefix` is the text in front of the entry's key, such as `traefik.`. */
function reportFault(
  report: Report,
  pair: Pair,
  prefix: string,
  fault: Found,
  level: Level,
  release: string | undefined,
): void {
  const part = { offset: prefix.length + fault.part.offset, length: fault.part.text.length };
  const written = pair.key.slice(part.offset, part.offset + part.length);
  const nearest = fault.kind === 'name' && fault.nearest ? spelledLike(written, fault.nearest) : undefined;

  const range = keyRangeOf(pair, part);
  const fixes = nearest ? changeWord(pair, range, written, nearest) : [];
  const message =
    explainRemoval(fault) ?? settingMessage({ ...fault, part: { ...fault.part, text: written } }, release, nearest);
  report.add(pair.view, pair.path, level, message, { range, fixes });
}

/** Reports the labels that every Traefik which may read them refuses. */
function checkLabels(report: Report, labels: readonly Pair[], { setups, isNear }: Readers): void {
  const entries = labels.map(({ key, value }) => [key, value] as const);
  const faultsIn = (release: string | undefined) =>
    traefikFaults('labels', traefikLabels(entries, release), release).filter(isAboutFinishedText);

  const release = setups[0]?.release;
  for (const fault of faultsIn(release)) {
    const [, , index] = fault.entry;
    const pair = labels[index];
    const isRefusedIn = (other: string | undefined) => faultsIn(other).some(({ entry }) => entry[2] === index);
    if (!pair || !setups.slice(1).every((setup) => isRefusedIn(setup.release))) continue;

    const isSure =
      setups.every(({ isInTable }) => isInTable) && (isNear || isRefusedIn(undefined)) && isRead(labels, setups);
    reportFault(report, pair, traefikLabelPrefix, fault, isSure ? 'harm' : 'warning', release);
  }
}

/** Reports a slip in a label's first two words, for which Traefik skips the label without an error. */
function checkIgnoredLabels(report: Report, labels: readonly Pair[]): void {
  for (const pair of labels) {
    if (isDecodedLabel(pair.key)) continue;

    const words = pair.key.split('.');
    const [first = '', second = ''] = words;
    const isOfTraefik = first === 'traefik';
    // A prefix such as `traefik2` or `xtraefik` is no slip.
    if (!isOfTraefik && first.includes('traefik')) continue;

    const word = isOfTraefik ? second : first;
    const nearest = closestSpelling(word, isOfTraefik ? traefikSettings.labels.fields.keys() : ['traefik'], 2);
    if (!nearest) continue;

    const meant = traefikLabels([[words.with(Number(isOfTraefik), nearest).join('.'), pair.value]], undefined);
    if (meant.length === 0 || traefikFaults('labels', meant, undefined).length > 0) continue;

    const range = keyRangeOf(pair, { offset: isOfTraefik ? traefikLabelPrefix.length : 0, length: word.length });
    const message = say(
      'Traefik ignores this label, because it doesn’t know "{0}". Did you mean "{1}"?',
      word,
      nearest,
    );
    const fixes = changeWord(pair, range, word, nearest);
    report.add(pair.view, pair.path, 'warning', message, { range, fixes });
  }
}

function checkStatic(view: StackView, report: Report, setup: TraefikSetup): void {
  const { traefik, release, isInTable, source } = setup;
  const { entrypoint, command = [] } = traefik.service;
  const levelIn = (own: TraefikSetup['source']) => (isInTable && source === own && !entrypoint ? 'failure' : 'warning');

  // The flags of another program, such as a shell, aren't Traefik's.
  const [program = ''] = entrypoint?.slice(-1) ?? command;
  const startsTraefik = entrypoint ? /traefik$|entrypoint\.sh$/.test(program) : /^-|traefik$/.test(program);
  const flags = startsTraefik ? traefikFlags(command) : [];
  for (const fault of traefikFaults('static', flags, release).filter(isAboutFinishedText)) {
    const pair = pairOfFlag(view, traefik.name, fault.entry);
    reportFault(report, pair, '', fault, levelIn('flags'), release);
  }

  // A trial shows the other faults of a static file, with Traefik's own words.
  const [removal] = traefikFaults('static', source === 'file' ? setup.settings : [], release).flatMap(
    (fault) => explainRemoval(fault) ?? [],
  );
  if (removal) report.add(view, ['services', traefik.name], levelIn('file'), removal, { key: true });

  const pairs = flags.length > 0 ? [] : pairsAt(view, ['services', traefik.name, 'environment']);
  const variables = traefikVariables(
    pairs.map(({ key, value }) => [key, value]),
    release,
  );
  for (const fault of traefikFaults('static', variables, release).filter(isAboutFinishedText)) {
    const pair = pairs[fault.entry[2]];
    // A variable without a value gets the value of the deploying shell.
    if (pair?.value) reportFault(report, pair, traefikVariablePrefix, fault, levelIn('variables'), release);
  }
}

/** Finds a flag in a command, which is a list or one text. */
function pairOfFlag(stack: StackView, service: string, [key, value]: ListedEntry): Pair {
  const command = ['services', service, 'command'];
  const flag = new RegExp(`(?<=(?:^|[\\s"'])--?)${RegExp.escape(key)}(?![\\w.])`);

  for (const view of stack.layers.toReversed()) {
    const written = view.at(command);
    const paths = Array.isArray(written) ? written.map((_, index) => [...command, index]) : [command];
    for (const path of paths) {
      const keyOffset = String(view.at(path)).search(flag);
      if (keyOffset >= 0) return { view, path, key, value, keyOffset };
    }
  }
  return { view: stack, path: command, key, value, keyOffset: undefined };
}
