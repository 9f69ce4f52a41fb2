import { expect, it } from 'vitest';
import { loginFor } from './logins';
import type { Reference } from './references';
import type { ServiceText } from './texts';

it('the logins of twice as many addresses take twice as many looks at the variables', () => {
  const countLooks = (addresses: number) => {
    let looks = 0;
    const variable = (key: string, text: string): ServiceText => ({
      place: 'environment',
      path: [],
      text,
      offset: 0,
      before: '',
      get key() {
        looks++;
        return key;
      },
    });
    const hosts = Array.from({ length: addresses }, (_, index) => variable(`V${index}_HOST`, 'db'));
    const passwords = hosts.map((_, index) => variable(`V${index}_PASSWORD`, `p${index}`));
    const all = [...hosts, ...passwords];

    const logins = hosts.map((host) => loginFor({ in: host, start: 0 } as Reference, all));
    expect(logins.map((login) => login?.in.text)).toEqual(passwords.map(({ text }) => text));
    return looks;
  };
  expect(countLooks(200)).toBe(2 * countLooks(100));
});
