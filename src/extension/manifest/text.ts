export type Text = readonly [english: string, chinese: string];

/** Collects the manifest's texts by key, for `package.nls.json` and `package.nls.zh-cn.json`. */
export class Texts {
  readonly english: Record<string, string> = {};
  readonly chinese: Record<string, string> = {};

  /** Stores a text, and returns its placeholder for `package.json`. */
  add(key: string, [english, chinese]: Text): string {
    this.english[key] = english;
    this.chinese[key] = chinese;
    return `%${key}%`;
  }
}
