import { t } from '../../model/l10n';
import type { Answer } from '../protocol';
import { finalTargets } from './targets';

/** Summarizes a DNS answer in two or three words, for the history list. */
export function resultText({
  finding,
  outcome,
  stale,
  real,
  question,
}: Pick<Answer, 'finding' | 'outcome' | 'stale' | 'real' | 'question'>): string {
  if (stale) return t('out of date');
  if (real && !real.verdict.isNote) return t('differs');
  // In Docker 1.9, the hosts file answers in place of the DNS.
  if (question.type === 'PTR' && finding?.isGood) return t('found');
  if (outcome === 'NXDOMAIN') return t('not found');
  if (outcome === 'NODATA') return t('no record');
  if (/^(SERVFAIL|REFUSED|NOTIMP|FORMERR|silence)$/.test(outcome)) return t('no answer');
  if (outcome !== 'NOERROR') {
    const cause = finding?.causes.find(({ isNote }) => !isNote);
    return cause ? (cause.brief ?? t('not found')) : t('not checked');
  }
  const ends = finalTargets(finding);
  if (ends.some(({ kind }) => kind === 'old-vip')) return t('old virtual IP');
  if (ends.length > 0 && ends.every(({ kind }) => kind === 'gone')) return t('stale');
  if (finding?.lack) return t('{0} of {1} tasks', finding.lack.known, finding.lack.all);
  if (finding && !finding.isGood) return ends.length === 0 ? t('no task') : t('has a problem');
  if (ends.length === 0 || question.type === 'PTR') return t('found');

  const tasks = ends.length === 1 ? t('1 task') : t('{0} tasks', ends.length);
  if (finding?.targets.every(({ kind }) => kind === 'vip')) return `${t('virtual IP')} · ${tasks}`;
  if (ends.every(({ kind }) => kind === 'task')) return tasks;
  return ends.length === 1 ? t('1 address') : t('{0} addresses', ends.length);
}
