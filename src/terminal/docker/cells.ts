import { humanDuration } from '../../formats/duration';
import { parseReference } from '../../formats/reference';
import { parseTimestamp } from '../../simulation/runtime';
import type { Cli } from './cli';

/** Formats an engine timestamp as an age, such as `5 minutes ago`. */
export function ago(cli: Cli, time: string | number): string {
  const then = typeof time === 'number' ? time * 1e6 : parseTimestamp(time);
  return `${humanDuration((cli.now() * 1_000 - then) * 1_000)} ago`;
}

/** Capitalizes the first letter and lowercases the rest. */
export function capitalizeFirst(text: string): string {
  return text.length < 2 ? text.toLowerCase() : text[0]!.toUpperCase() + text.slice(1).toLowerCase();
}

/** Removes the digest from an image reference that also has a tag. Returns any other string unchanged. */
export function shortImage(image: string): string {
  try {
    const { repository, tag, digest } = parseReference(image);
    if (digest !== undefined && tag === undefined) return image;
    return image.includes(':') && tag !== undefined && hasTag(image) ? `${repository}:${tag}` : image;
  } catch {
    return image;
  }
}

function hasTag(image: string): boolean {
  const name = image.split('@')[0]!;
  return name.lastIndexOf(':') > name.lastIndexOf('/');
}

/** Formats labels for a table cell as sorted, comma-separated `name=value` pairs. */
export function labelText(labels: Readonly<Record<string, string>> | null | undefined): string {
  return Object.entries(labels ?? {})
    .map(([name, value]) => `${name}=${value}`)
    .sort()
    .join(',');
}

/** Formats seconds since the epoch as Go prints a time. */
export function goTime(seconds: number): string {
  return `${new Date(seconds * 1_000).toISOString().slice(0, 19).replace('T', ' ')} +0000 UTC`;
}
