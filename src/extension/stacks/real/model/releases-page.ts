// Draws the releases of a stack as a page without scripts.
import type { ListedRelease } from '../../../../deploy/list-releases';
import { describeFields } from '../../../../stack/change/field-text';
import type { ServiceChange } from '../../../../stack/compare/compare-stack';
import { joinVersionChanges } from '../../../../trials/plan/version-changes';
import { editorText } from '../../../../views/model/editor-text';
import { t } from '../../../../views/model/l10n';
import { htmlText } from '../../model/html';
import { button, changeRow, htmlPage } from '../../model/plan-page';

export interface ReleasesPage {
  readonly stack: string;
  readonly swarm: string;
  /** The newest comes first. */
  readonly releases: readonly ListedRelease[];
  /** The reason why the swarm couldn't be read again. */
  readonly failure?: string | undefined;
  readonly isReadOnly: boolean;
  readonly nonce: string;
  readonly refreshLink: string;
  readonly rollBackLink: (release: ListedRelease) => string;
}

export function releasesPage(page: ReleasesPage): string {
  const { stack, swarm, releases, failure, isReadOnly, nonce, refreshLink, rollBackLink } = page;
  const origin = [
    releases.length > 0 && t('The real swarm {0} keeps these releases. Each lists what it has changed.', swarm),
    releases.length === 0 && !failure && t('The real swarm {0} has no stack {1}.', swarm, stack),
    isReadOnly && t('The connection is read-only, so a rollback first asks you to allow changes.'),
  ];

  const parts = [
    `<p class="quiet">${htmlText(origin.filter(Boolean).join(' '))}</p>`,
    failure
      ? `<p class="verdict warn" role="status">${htmlText(t('The releases can’t be read: {0}', failure))}</p>`
      : '',
    `<nav>${button(refreshLink, t('Refresh'))}</nav>`,
    ...releases.map((release) => releasePart(release, rollBackLink)),
  ];
  return htmlPage(t('Releases of {0}', stack), parts, nonce);
}

/** The word for each result, with the class of its mark. */
const resultMarks = (): Record<ListedRelease['result'], readonly [word: string, kind: string]> => ({
  succeeded: [t('succeeded'), 'passed'],
  failed: [t('failed'), ''],
  unfinished: [t('unfinished'), 'warning'],
  sending: [t('being sent'), 'note'],
  sent: [t('sent, result unseen'), 'note'],
  replaced: [t('replaced'), 'note'],
  found: [t('made by another tool'), 'note'],
});

const markOf = (word: string, kind: string): string => ` <span class="mark ${kind}">${htmlText(word)}</span>`;

function releasePart(release: ListedRelease, rollBackLink: ReleasesPage['rollBackLink']): string {
  const { number, words, result, restores, isRunning, changes } = release;
  const marks = markOf(...resultMarks()[result]) + (isRunning ? markOf(t('running now'), 'current') : '');
  const rollback = restores === 0 ? t('takes the first release back') : t('rollback to release {0}', restores ?? 0);
  const details = [...words, restores !== undefined && rollback].filter(Boolean).join(' · ');

  // A release that was never sent as a whole has never run.
  const isTarget = !isRunning && result !== 'sending' && result !== 'unfinished';
  const action = isTarget ? button(rollBackLink(release), t('Roll Back to This Release…')) : '';
  const head = `<header><h2>${htmlText(t('Release {0}', number))}${marks}</h2>${action}</header>`;
  return `<section class="release">${head}<p class="quiet">${htmlText(details)}</p>${changesPart(changes)}</section>`;
}

function changesPart(changes: ListedRelease['changes']): string {
  if (changes?.length) return `<table class="changes">${changes.map(serviceRow).join('')}</table>`;

  const text = changes ? t('No service changes.') : t('The release before it is no longer kept.');
  return `<p class="quiet">${htmlText(text)}</p>`;
}

function serviceRow({ service, change, fields }: ServiceChange): string {
  const texts =
    change === 'create'
      ? [String(fields[0]?.new)]
      : describeFields(joinVersionChanges(fields)).map((text) => editorText(text));
  return changeRow({ change, kind: 'service', name: service, fields: texts });
}
