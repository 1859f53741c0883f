/** Recognises the addresses that lead nowhere on another machine, such as the one of `npm start`. */

const LOCAL_ADDRESS = /^(file:|https?:\/\/(([^/]+\.)?localhost\.?|127(\.\d+){3}|0\.0\.0\.0|\[::1?\])[:/])/i;

/** @param address a whole address, as `location.href` gives it */
export function isLocalAddress(address: string): boolean {
  return LOCAL_ADDRESS.test(address);
}
