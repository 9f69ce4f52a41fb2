import { expect, it } from 'vitest';
import type { TarEntry } from '../../unix/archive/tar';
import { readDockerfile } from './dockerfile';
import { contextSources, usedEntries } from './sources';

const entries = ['.env', 'a/x.js', 'a/y.txt', 'b/z-amd64', 'c d', 'link>a', 'loop>loop/x'].map((text): TarEntry => {
  const [name = '', target] = text.split('>');
  return { name, kind: target ? 'link' : 'file', ...(target && { target }), mode: 0, time: 0, data: new Uint8Array() };
});

it.each([
  ['COPY . /', '.env,a/x.js,a/y.txt,b/z-amd64,c d,link,loop'],
  ['COPY ./a/*.js b/ /', 'a/x.js,b/z-amd64'],
  ['ADD ["c d", "/"]', 'c d'],
  ['COPY --from=other . /', ''],
  ['RUN --mount=type=cache,target=/c --mount=src=b,target=/b true', 'b/z-amd64'],
  ['ARG GIVEN=b\nENV F=$GIVEN/y\nCOPY $F.txt /', 'a/y.txt'],
  ['ARG TARGETARCH\nCOPY b/z-$TARGETARCH /', 'b/z-amd64'],
  ['COPY link/x.js /', 'a/x.js,link'],
  ['COPY loop /', 'loop'],
  ['ONBUILD COPY . /', ''],
  ['ONBUILD COPY b /\nFROM first', 'b/z-amd64'],
  ['FROM triggers AS second', 'a/y.txt'],
])('a Dockerfile with %j uses the context files "%s"', (lines, names) => {
  const triggersOf = (image: string) => (image === 'triggers' ? ['COPY a/y.txt /'] : []);
  const sources = contextSources(readDockerfile(`FROM alpine AS first\n${lines}`), { GIVEN: 'a' }, triggersOf);
  expect(
    usedEntries(entries, sources)
      .map(({ name }) => name)
      .join(),
  ).toBe(names);
});
