import { UsageError } from './usage';

export function parseSiteUrl(text: string): URL {
  const url = URL.parse(text);
  if (url?.protocol === 'http:' || url?.protocol === 'https:') return url;

  // The text may hold a password.
  throw new UsageError('--url takes an address that starts with http:// or https://');
}
