/** `Math.sumPrecise`, which browsers have and Node 26 lacks. */

/** Adds whole numbers of the smallest unit among the items, and rounds only once, at the end. */
export function sumPrecise(items: Iterable<number>): number {
  const numbers = [...items];
  if (numbers.some((item) => typeof item !== 'number')) throw new TypeError('Math.sumPrecise needs numbers');
  const infinite = numbers.filter((item) => !Number.isFinite(item));
  if (infinite.length > 0) return infinite.reduce((a, b) => a + b);
  if (numbers.every((item) => Object.is(item, -0))) return -0;
  let sum = 0n;
  let sumPlaces = 0n;
  for (let item of numbers) {
    let places = 0n;
    for (; !Number.isInteger(item); places++) item *= 2;
    if (places > sumPlaces) {
      sum <<= places - sumPlaces;
      sumPlaces = places;
    }
    sum += BigInt(item) << (sumPlaces - places);
  }
  // A binary fraction has as many decimal places as binary ones, so this text is exact.
  return Number(`${sum * 5n ** sumPlaces}e-${sumPlaces}`);
}
