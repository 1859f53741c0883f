/** The contracts to start from, each with one sentence for somebody who knows no finance. */
import type { Payment, PayoffBlock } from './blocks.ts';

export interface ReadyMade {
  readonly id: string;
  readonly name: string;
  readonly says: string;
  readonly parts: readonly PayoffBlock[];
}

const days = '30';

function pays(from: Payment['from'], what: Payment['what'], number: string): Payment {
  return { kind: 'pay', from, what, number, days };
}

export const readyMade: readonly ReadyMade[] = [
  {
    id: 'call',
    name: 'Call',
    says: 'You may buy one bitcoin for 66,000 USD in 30 days, whatever it costs then.',
    parts: [pays('writer', 'above', '66,000')],
  },
  {
    id: 'put',
    name: 'Put',
    says: 'You may sell one bitcoin for 54,000 USD in 30 days, whatever it costs then.',
    parts: [pays('writer', 'below', '54,000')],
  },
  {
    id: 'forward',
    name: 'Forward',
    says: 'You must buy one bitcoin for 60,000 USD in 30 days, whatever it costs then.',
    parts: [pays('writer', 'above', '60,000'), pays('holder', 'below', '60,000')],
  },
  {
    id: 'spread',
    name: 'Spread',
    says: 'In 30 days you receive the amount by which bitcoin exceeds 60,000 USD, up to 6,000 USD.',
    parts: [pays('writer', 'above', '60,000'), pays('holder', 'above', '66,000')],
  },
  {
    id: 'straddle',
    name: 'Straddle',
    says: 'In 30 days you receive the amount by which bitcoin is above or below 60,000 USD.',
    parts: [pays('writer', 'above', '60,000'), pays('writer', 'below', '60,000')],
  },
  {
    id: 'bet',
    name: 'Bet',
    says: 'You get 1,000 USD if bitcoin costs at least 70,000 in 30 days.',
    parts: [
      { kind: 'if', is: 'at-least', number: '70,000', days, parts: [pays('writer', 'dollars', '1,000')] },
    ],
  },
  {
    id: 'delivery',
    name: 'Delivery',
    says: 'In 30 days you exchange 60,000 USD for one bitcoin. Either both are paid or neither is.',
    parts: [pays('writer', 'bitcoins', '1'), pays('holder', 'dollars', '60,000')],
  },
];
