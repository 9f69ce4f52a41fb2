/**
 * Circular linked lists of a table's row numbers, with each row in at most one list. A list is identified by its first
 * member and has no overhead. A member takes twelve bytes in typed arrays, which the garbage collector doesn't scan.
 */
export class Rings {
  /** Each member's previous and next member. The last member links to the first. */
  #before = new Int32Array(64);
  #after = new Int32Array(64);
  /** Each list's length, stored at its first member. */
  #sizes = new Int32Array(64);

  begin(member: number): void {
    if (member >= this.#sizes.length) this.#grow(member);
    this.#before[member] = member;
    this.#after[member] = member;
    this.#sizes[member] = 1;
  }

  append(first: number, member: number): void {
    if (member >= this.#sizes.length) this.#grow(member);
    const last = this.#before[first]!;
    this.#after[last] = member;
    this.#before[member] = last;
    this.#after[member] = first;
    this.#before[first] = member;
    this.#sizes[first]!++;
  }

  /** Removes a member from its list. Returns the list's new first member, or -1 if it is empty. */
  remove(first: number, member: number): number {
    const left = this.#sizes[first]! - 1;
    if (left === 0) return -1;
    const before = this.#before[member]!;
    const after = this.#after[member]!;
    this.#after[before] = after;
    this.#before[after] = before;
    const begin = member === first ? after : first;
    this.#sizes[begin] = left;
    return begin;
  }

  size(first: number): number {
    return this.#sizes[first]!;
  }

  /** Returns a snapshot of a list's members, in order. */
  members(first: number): number[] {
    const members: number[] = [];
    for (let left = this.#sizes[first]!, member = first; left > 0; left--) {
      members.push(member);
      member = this.#after[member]!;
    }
    return members;
  }

  #grow(member: number): void {
    const length = Math.max(member + 1, this.#sizes.length * 2);
    this.#before = longer(this.#before, length);
    this.#after = longer(this.#after, length);
    this.#sizes = longer(this.#sizes, length);
  }
}

function longer(numbers: Int32Array, length: number): Int32Array<ArrayBuffer> {
  const result = new Int32Array(length);
  result.set(numbers);
  return result;
}
