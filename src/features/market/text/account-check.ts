/** What a trader's own checks of a certificate found, and what they cannot find. */

import { endpointNames, plural } from '../../../core/text/names.ts';
import { inUsd } from './market.ts';

/** One of the ten checks, with the numbers that it compared. Amounts are in the smallest unit of USD. */
export type CertificateCheck =
  | {
      readonly name: 'issuer' | 'age' | 'account' | 'records' | 'margin' | 'line';
      readonly holds: boolean;
    }
  | {
      readonly name: 'signatures';
      readonly holds: boolean;
      readonly signers: number;
      readonly replicas: number;
      readonly least: number;
    }
  | {
      readonly name: 'custody' | 'sides' | 'shortfall';
      readonly holds: boolean;
      readonly expected: bigint;
      /** Null if the certificate shows no sums. */
      readonly found: bigint | null;
    };

export function claimWords(claim: CertificateCheck): string {
  const { name, holds } = claim;
  switch (name) {
    case 'issuer':
      return holds
        ? 'The certificate is for this ledger and comes from its replicas.'
        : 'The certificate is for another ledger or comes from other replicas.';
    case 'signatures': {
      const { signers, replicas, least } = claim;
      return `${signers} of ${replicas} replicas signed it, and ${least} are needed.`;
    }
    case 'age':
      return holds
        ? 'It is not older than the last one that you checked.'
        : 'It is older than the last one that you checked.';
    case 'account':
      return holds
        ? 'Your account is in the ledger that they signed.'
        : 'Your account is not in the ledger that they signed.';
    case 'records':
      return holds
        ? 'That ledger contains the price and the options that your margin depends on.'
        : 'A price or an option that your margin depends on is not in that ledger.';
    case 'margin':
      return holds
        ? 'Your own calculation gives the same margin.'
        : 'Your own calculation gives a different margin.';
    case 'line':
      return holds
        ? 'The sum of what everybody is owed includes your money.'
        : 'The sum of what everybody is owed leaves out your money.';
    default:
      return claim.found === null
        ? `Without valid sums, you cannot check ${unchecked[claim.name]}.`
        : sumWords(claim.name, holds, claim.expected, claim.found);
  }
}

const unchecked = {
  custody: 'that custody holds what is owed',
  sides: 'that each option has a seller',
  shortfall: 'that the guarantee fund is large enough',
};

function sumWords(
  name: 'custody' | 'sides' | 'shortfall',
  holds: boolean,
  expected: bigint,
  found: bigint,
): string {
  switch (name) {
    case 'custody':
      return holds
        ? `The custodian holds ${inUsd(expected)}, which is exactly what is owed.`
        : `The custodian holds ${inUsd(expected)}, but ${inUsd(found)} is owed.`;
    case 'sides':
      return holds
        ? 'Every option that was bought has a seller.'
        : `Options worth ${inUsd(expected)} were bought, but options worth ${inUsd(found)} were sold.`;
    case 'shortfall':
      return holds
        ? `Traders lack ${inUsd(found)} of margin, and the guarantee fund has ${inUsd(expected)}.`
        : `Traders lack ${inUsd(found)} of margin, more than the ${inUsd(expected)} in the guarantee fund.`;
  }
}

export type Unproved = 'custody' | 'others' | 'price' | 'history' | 'newest' | 'bitcoin';

/** Ends the sentence "The certificate does not prove …". */
export function unprovedWords(what: Unproved): string {
  return unproved[what];
}

const unproved: Readonly<Record<Unproved, string>> = {
  custody: 'that a bank really holds the money',
  others: 'that the amounts of other traders are right, because each trader checks only their own',
  price: 'that the price of bitcoin is right',
  history: 'that the ledger follows from what traders signed',
  newest: 'that there is no newer certificate',
  bitcoin: 'that the bitcoins exist, because the sums are in USD',
};

/** What a false clearing house published. `noticed`: the traders whose own check fails. */
export function fraudWords(owed: bigint, claimed: bigint, noticed: readonly number[], all: number): string {
  const claims = `It owes ${inUsd(owed)} and claims to owe ${inUsd(claimed)}.`;
  if (noticed.length === 0) return `${claims} Nobody notices.`;
  if (noticed.length === all) return `${claims} Every trader notices.`;
  const verb = plural(noticed.length, 'notices', 'notice');
  return `${claims} Of ${all} traders, ${endpointNames(noticed.map(String))} ${verb}.`;
}
