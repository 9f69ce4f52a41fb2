import { minute, parseTimestamp } from '../../simulation/runtime';
import { t } from './l10n';

/**
 * Formats an age in minutes or larger units, so that a row changes at most once a minute. `now` is the cluster's time,
 * which is virtual for a simulation.
 */
export function age(from: string, now: string): string {
  const minutes = Math.floor((parseTimestamp(now) - parseTimestamp(from)) / minute);
  if (!Number.isFinite(minutes) || minutes < 1) return t('just now');
  if (minutes < 60) return t('{0} min', minutes);
  const hours = Math.floor(minutes / 60);
  if (hours < 48) return t('{0} h', hours);
  return t('{0} d', Math.floor(hours / 24));
}

/** Formats a timestamp as date and time, without fractions of a second. */
export function formatDateTime(time: string): string {
  return time.replace('T', ' ').replace(/(\.\d+)?Z$/, '');
}
