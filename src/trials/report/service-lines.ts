// Says in one line for each service what a change does to it. The fields already hide their credentials.
import type { FieldChange } from '../../stack/compare/compare-stack';
import { formatValue } from '../../stack/compare/format-value';
import type { Plan } from '../plan/plan';
import type { ServicePlan } from '../plan/services';
import type { Entry } from './report';

const maxFields = 4;
/** In characters. */
const maxValueLength = 32;

const wholeChanges: Readonly<Partial<Record<ServicePlan['change'], string>>> = {
  create: 'new',
  remove: 'removed',
  leave: 'removed from the files, but it goes on running without --prune',
};

/** `outages` has the sentences that belong into a service's line. */
export function serviceLines({ services = [] }: Plan, outages: ReadonlyMap<string, string>): Entry[] {
  return services
    .filter(({ change }) => change !== 'none')
    .map(({ service, change, fields, reason = 'its tasks are replaced' }) => {
      const what = wholeChanges[change] ?? (listFields(fields) || reason);
      const outage = outages.get(service);
      return { message: outage ? `${service}: ${what}. ${outage}` : `${service}: ${what}` };
    });
}

function listFields(fields: readonly FieldChange[]): string {
  const isImage = ({ path }: FieldChange) => Number(path[0] === 'image');
  const texts = fields.toSorted((a, b) => isImage(b) - isImage(a)).map(describeField);
  if (texts.length <= maxFields) return texts.join(', ');

  return `${texts.slice(0, maxFields - 1).join(', ')}, and ${texts.length - maxFields + 1} more changes`;
}

/** The sections whose entries are named by their key alone. */
const nouns: Readonly<Record<string, string>> = { environment: 'variable', labels: 'label', networks: 'network' };

function describeField(field: FieldChange): string {
  const path = field.path[0] === 'deploy' ? field.path.slice(1) : field.path;
  const [section = '', ...rest] = path;
  const noun = rest.length === 1 && Object.hasOwn(nouns, section) ? nouns[section] : undefined;
  const name = noun ? `${noun} ${rest[0]}` : path.join('.');

  const [before, after] = [field.old, field.new].map((value) =>
    value === undefined ? value : formatValue(field.path, value),
  );
  if (before === after) return `${name} changes`;
  if (before !== undefined && after !== undefined) {
    const start = section === 'image' ? sharedRepository(before, after).length : 0;
    return `${name} ${shorten(before.slice(start))} → ${shorten(after.slice(start))}`;
  }

  const sign = after === undefined ? '-' : '+';
  return noun ? `${sign} ${name}` : `${sign} ${name} ${shorten(after ?? before ?? '')}`;
}

const repositoryAndColon = /^[^@]*:(?=[^/:]*(?:@|$))/;

function sharedRepository(before: string, after: string): string {
  const [repository = ''] = repositoryAndColon.exec(before) ?? [];
  return after.startsWith(repository) ? repository : '';
}

const shorten = (value: string): string =>
  value.length > maxValueLength
    ? `${value.slice(0, maxValueLength / 2)}…${value.slice(1 - maxValueLength / 2)}`
    : value || '(empty)';
