import { derive } from './derive';
import { isGnu } from './gnu';
import type { Program } from './process';

/** Maps GNU long options to their short forms, for programs whose own parser knows only the short form. */
const letters: Readonly<Record<string, string>> = {
  cat: 'show-all=A number-nonblank=b show-ends=E number=n squeeze-blank=s show-tabs=T show-nonprinting=v',
  cmp: 'quiet=s silent=s',
  df: 'all=a si=H exclude-type=x',
  du: 'dereference=L one-file-system=x',
  free: 'bytes=b kibi=k mebi=m gibi=g human=h total=t',
  gunzip: 'no-name=n quiet=q verbose=v',
  gzip: 'no-name=n quiet=q verbose=v',
  head: 'silent=q verbose=v',
  hexdump: 'canonical=C length=n skip=s',
  hostname: 'all-fqdns=A file=F domain=d ip-address=i all-ip-addresses=I short=s fqdn=f long=f',
  id: 'groups=G name=n',
  ln: 'interactive=i no-target-directory=T',
  ls: 'inode=i dereference=L numeric-uid-gid=n size=s width=w',
  mountpoint: 'quiet=q',
  netstat: 'route=r wide=W numeric=n extend=e programs=p listening=l all=a tcp=t udp=u',
  nl: 'body-numbering=b line-increment=i number-format=n number-separator=s starting-line-number=v number-width=w',
  od: 'skip-bytes=j output-duplicates=v',
  pgrep: 'full=f count=c exact=x list-name=l list-full=a newest=n oldest=o ignore-case=i',
  pkill: 'full=f exact=x newest=n oldest=o ignore-case=i',
  readlink: 'quiet=q silent=s verbose=v',
  shuf: 'echo=e input-range=i',
  sort: 'ignore-nonprinting=i random-sort=R buffer-size=S temporary-directory=T',
  ss: 'numeric=n resolve=r all=a listening=l extended=e processes=p summary=s ipv4=4 ipv6=6 tcp=t udp=u raw=w unix=x no-header=H',
  tail: 'silent=q sleep-interval=s verbose=v',
  tee: 'ignore-interrupts=i',
  touch: 'no-dereference=h',
  truncate: 'no-create=c',
  uname:
    'kernel-name=s nodename=n kernel-release=r kernel-version=v machine=m processor=p hardware-platform=i operating-system=o',
  uniq: 'skip-chars=s zero-terminated=z',
  wc: 'max-line-length=L',
};

/** Wraps a program so that it accepts its GNU long options. BusyBox has none of them. */
export function withLongOptions(name: string, program: Program): Program {
  if (!Object.hasOwn(letters, name)) return program;
  return (process) => {
    const { argv } = process;
    if (!argv.some((word) => word.startsWith('--')) || !isGnu(process)) return program(process);
    const known = new Map(letters[name]!.split(' ').map((pair) => [`--${pair.slice(0, -2)}`, `-${pair.at(-1)}`]));
    const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
    const short = argv.slice(0, end).flatMap((word) => {
      const [long = '', value] = word.split(/=(.*)/s);
      return known.has(long) ? [known.get(long)!, ...(value === undefined ? [] : [value])] : word;
    });
    return program(derive(process, { argv: [...short, ...argv.slice(end)] }));
  };
}
