import { attempt } from '../api/errors';

/** Decodes `%XX` escapes in a URL component. Returns invalid text unchanged. */
export function percentDecoded(text: string): string {
  return attempt(() => decodeURIComponent(text)) ?? text;
}
