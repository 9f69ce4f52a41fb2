import { expect, it } from 'vitest';
import { fromWindows, shellVariables, shellWords, toWindows, withoutDrive } from './windows-paths';

it.each([
  ['C:\\my shop\\html', '/c/my shop/html'],
  ['D:\\', '/d'],
  ['\\\\wsl$\\Ubuntu\\home', '/unc/wsl$/Ubuntu/home'],
  ['html\\a', 'html/a'],
])('the Windows path %s converts to %s and back', (native, shown) => {
  expect([fromWindows(native), toWindows(shown)]).toEqual([shown, native]);
});

it('withoutDrive converts Windows long paths and URI paths, and leaves other strings unchanged', () => {
  const words = ['\\\\?\\C:\\a', '\\\\?\\UNC\\s\\a', '/c:/a', '/srv/a\\b', 'a:1'];
  expect(words.map(withoutDrive)).toEqual(['/c/a', '/unc/s/a', '/c/a', '/srv/a\\b', 'a:1']);
});

it("Windows paths in a shell's arguments and HOME are converted to Unix paths", () => {
  expect(shellWords(['sh', '-e', 'bin\\up.sh', 'C:\\a', '.\\b', 'x\\y']).join(' ')).toBe(
    'sh -e bin/up.sh /c/a ./b x\\y',
  );
  expect(shellWords(['sh', '-c', 'printf "\\n"'])[2]).toBe('printf "\\n"');
  expect(shellVariables({ USERPROFILE: 'C:\\me', Path: 'C:\\a;C:\\b' })).toEqual({
    USERPROFILE: 'C:\\me',
    HOME: '/c/me',
  });
});
