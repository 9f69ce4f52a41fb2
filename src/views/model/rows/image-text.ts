import { t } from '../l10n';

/** Names an image in at most `room` characters: as `nginx:1.27`, or else as `tag 1.27`. `latest` alone says nothing. */
export function imageText(image: string, room: number): string | undefined {
  const [reference = '', digest] = image.split('@');
  const [name, given] = reference.slice(reference.lastIndexOf('/') + 1).split(':');
  if (!name || (digest && !given)) return undefined;

  const tag = given ?? 'latest';
  const texts = [`${name}:${tag}`, tag === 'latest' ? name : t('tag {0}', tag)];
  return texts.find((text) => text.length <= room);
}
