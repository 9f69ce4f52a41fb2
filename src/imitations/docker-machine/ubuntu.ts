export const releases = {
  '18.04': 'Bionic Beaver',
  '20.04': 'Focal Fossa',
  '22.04': 'Jammy Jellyfish',
  '24.04': 'Noble Numbat',
};

/**
 * Extracts the Ubuntu release from a Vagrant box name, such as `bento/ubuntu-22.04`, `generic/ubuntu2204` or
 * `ubuntu/jammy64`.
 */
export const releaseOfBox = (box: string): readonly [version: string, name: string] | undefined =>
  Object.entries({ '14.04': 'Trusty Tahr', '16.04': 'Xenial Xerus', ...releases }).find(([version, name]) =>
    new RegExp(`ubuntu\\D*${version.replace('.', '\\D?')}|${name.split(' ')[0]}`, 'i').test(box),
  );

/** Returns the files that identify a machine as a given Ubuntu release, such as `/etc/os-release`. */
export function filesOfUbuntu([version, name]: readonly [string, string]) {
  const word = name.split(' ')[0]!.toLowerCase();
  return {
    '/etc/issue': `Ubuntu ${version} LTS \\n \\l\n\n`,
    '/etc/lsb-release': `DISTRIB_ID=Ubuntu\nDISTRIB_RELEASE=${version}\nDISTRIB_CODENAME=${word}\nDISTRIB_DESCRIPTION="Ubuntu ${version} LTS"\n`,
    '/etc/netplan/50-cloud-init.yaml': 'network:\n  version: 2\n  ethernets:\n    default:\n      dhcp4: true\n',
    '/etc/os-release': `PRETTY_NAME="Ubuntu ${version} LTS"\nNAME="Ubuntu"\nVERSION_ID="${version}"\nVERSION="${version} LTS (${name})"\nVERSION_CODENAME=${word}\nID=ubuntu\nID_LIKE=debian\nUBUNTU_CODENAME=${word}\n`,
  };
}

/**
 * Picks a release for a script that checks the OS and supports only Ubuntu: the newest that it mentions, or else the
 * newest known.
 */
export function ubuntuFor(script: string): readonly [version: string, name: string] | undefined {
  const own = script.replace(/^.*\bdocker (?:container )?(?:exec|pull|run|service) .*/gm, '');
  const asks = /\blsb_release\b|\/etc\/(?:issue|(?:lsb|os|\*)-release)/.test(own);
  // A script that sources `/etc/lsb-release` unconditionally needs Ubuntu, since Debian lacks that file.
  const needs = /^(?:\.|source) +\/etc\/lsb-release\b/m.test(own);
  if (!asks || !(needs || /(?<!home\/)\bubuntu\b(?![@:])/i.test(own)) || /\bdebian\b/i.test(own)) return undefined;
  const all = Object.entries(releases);
  return all.findLast(([version]) => own.includes(version)) ?? all.at(-1);
}
