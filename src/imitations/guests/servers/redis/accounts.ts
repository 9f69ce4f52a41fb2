import { sha256 } from '../../../../simulation/swarm/ca/sha256';

/** The users of a Redis server and their passwords. Their permissions aren't enforced. */
export class RedisAccounts {
  /** Each user's state and password hashes. `nopass` accepts any password. */
  readonly #users = new Map<string, { isOn: boolean; hashes: string[] }>();

  /** Applies the arguments of an ACL line `user NAME RULE…`. */
  set([name = '', ...rules]: readonly string[]): void {
    const user = this.#users.get(name) ?? { isOn: false, hashes: [] };
    for (const rule of rules) {
      const hash = /^[<>]/.test(rule) ? sha256(rule.slice(1)) : rule.slice(1);
      if (/^(?:on|off|reset)$/.test(rule)) user.isOn = rule === 'on';
      if (/^(?:nopass|reset|resetpass)$/.test(rule)) user.hashes = rule === 'nopass' ? [rule] : [];
      if (/^[>#]/.test(rule)) user.hashes = [...user.hashes.filter((one) => one !== 'nopass'), hash];
      if (/^[<!]/.test(rule)) user.hashes = user.hashes.filter((one) => one !== hash);
    }
    this.#users.set(name, user);
  }

  /**
   * Checks a login. `usual` is the value of `requirepass`. Simulated client libraries send no user name, so then any
   * user's password passes.
   */
  admits(name: string | undefined, password: string, usual: string | undefined): boolean {
    if (name === undefined)
      return ['default', ...(password ? this.#users.keys() : [])].some((one) => this.admits(one, password, usual));
    const user = this.#users.get(name);
    if (!user) return name === 'default' && (usual === undefined || password === usual);
    return user.isOn && (user.hashes.includes('nopass') || user.hashes.includes(sha256(password)));
  }
}
