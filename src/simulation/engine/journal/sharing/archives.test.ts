import { expect, it } from 'vitest';
import { bytesOf } from '../../../../formats/octets';
import { readTar, writeTar } from '../../../unix/archive/tar';
import { redactBuildContext } from './archives';
import { Redactor } from './redactor';

it("a redacted build context keeps the files that the base image's ONBUILD copies", () => {
  const triggers = new Map<string, readonly string[]>();
  const kept = (Dockerfile: string, query = '') => {
    const files = Object.entries({ Dockerfile, a: '', b: '' });
    const body = writeTar(files.map(([name, text]) => ({ name, kind: 'file', mode: 0, time: 0, data: bytesOf(text) })));
    return readTar(redactBuildContext(new Redactor(), body, new URLSearchParams(query), triggers)).map(
      ({ name }) => name,
    );
  };
  expect(kept('FROM node:8-onbuild')).toEqual(['Dockerfile', 'a', 'b']);
  expect(kept('FROM alpine\nONBUILD COPY a /', 't=base')).toEqual(['Dockerfile']);
  expect(kept('FROM base')).toEqual(['Dockerfile', 'a']);
});
