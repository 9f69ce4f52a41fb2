/** Names an image's tag in at most `room` characters: as `nginx:1.27`, or else as `:1.27`. */
export function imageText(image: string, room: number): string | undefined {
  const [reference = '', digest] = image.split('@');
  const [name, given] = reference.slice(reference.lastIndexOf('/') + 1).split(':');
  if (!name || (digest && !given)) return undefined;

  const tag = given ?? 'latest';
  return [`${name}:${tag}`, `:${tag}`].find((text) => text.length <= room);
}
