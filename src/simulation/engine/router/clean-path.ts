/**
 * Returns the redirect target for a path with empty or dot segments, such as `//` and `/../`, or undefined for a clean
 * path. The query is preserved.
 */
export function cleanPath(path: string): string | undefined {
  const mark = path.indexOf('?');
  const whole = mark < 0 ? path : path.slice(0, mark);
  if (!/\/\/|\/\.\.?(?:\/|$)/.test(whole)) return undefined;
  const parts: string[] = [];
  for (const part of whole.split('/')) {
    if (part === '' || part === '.') continue;
    if (part === '..') parts.pop();
    else parts.push(part);
  }
  const end = whole.endsWith('/') && parts.length > 0 ? '/' : '';
  return `/${parts.join('/')}${end}${mark < 0 ? '' : path.slice(mark)}`;
}
