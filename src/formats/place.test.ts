import { expect, it } from 'vitest';
import { filePlacesIn, inCommand, inFile, inLabel, inVariable, placeName, placeText, readPlace } from './place';

const places = [inFile('/a.conf', 7), inFile('/a.yml'), inLabel('caddy'), inVariable('command'), inCommand];

it('formats a place with its line, and names it without', () => {
  expect(places.map(placeText)).toEqual(['/a.conf:7', '/a.yml', 'caddy', 'command', 'command']);
  expect(placeName(inFile('/a.conf', 7))).toBe('/a.conf');
});

it('reads the places that a page sends, and nothing else', () => {
  expect(JSON.parse(JSON.stringify(places)).map(readPlace)).toEqual(places);
  expect(readPlace({ kind: 'file', path: '/a', line: -1 })).toEqual(inFile('/a'));
  for (const bad of ['DB', null, { kind: 'file' }, { kind: 'label', name: 7 }, { kind: 'other', name: 'a' }])
    expect(readPlace(bad)).toBeUndefined();
});

it('finds the lines that a program names, but no port of a URL', () => {
  const text = 'host not found in "http://api:80" in /etc/nginx/a.conf:4';
  expect(filePlacesIn(text)).toEqual([{ place: inFile('/etc/nginx/a.conf', 4), index: 37, end: text.length }]);
});
