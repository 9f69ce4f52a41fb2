import { expect, it } from 'vitest';
import { parseSiteUrl } from './doctor-sites';

it.each(['shop.test', 'shop.test:80', 'ftp://shop.test/', ''])('refuses the address "%s"', (text) => {
  expect(() => parseSiteUrl(text)).toThrow('http:// or https://');
});

it.each(['http://shop.test/', 'https://shop.test/'])('takes the address "%s"', (text) => {
  expect(parseSiteUrl(text).href).toBe(text);
});
