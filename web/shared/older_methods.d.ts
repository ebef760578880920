/** The methods that `older.js` adds. */
interface Array<T> {
  at(index: number): T | undefined;
  findLast(is: (item: T, index: number, list: T[]) => unknown): T | undefined;
  findLastIndex(is: (item: T, index: number, list: T[]) => unknown): number;
  toReversed(): T[];
}
