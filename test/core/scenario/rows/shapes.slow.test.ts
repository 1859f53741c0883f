/** Files in the style of banks and exchanges are read correctly, left to the user, or refused. */
import { describe, expect, it } from 'vitest';
import { declaration } from '../../../../src/assembly/ledger-modules.ts';
import { readRawTable } from '../../../../src/core/scenario/rows/rows.ts';
import { findMarketData, refuseMarketData } from '../../../../src/core/scenario/rows/shapes/market-data.ts';
import { previewRows } from '../../../../src/core/scenario/rows/shapes/preview.ts';
import { recogniseShape } from '../../../../src/core/scenario/rows/shapes/recognise.ts';
import { SHAPES, toColumns } from '../../../../src/core/scenario/rows/shapes/shapes.ts';
import { parseRows } from '../../../support/ledger/rows.ts';

const tableOf = (text: string) => readRawTable(text, declaration).value;
const recognise = (text: string) => recogniseShape(tableOf(text), declaration);

/** The same table as spreadsheets save it. */
function variantsOf(text: string): string[] {
  const semicolons = text.replaceAll(',', ';').replace(/(\d)\.(\d)/g, '$1,$2');
  return [text, semicolons, `\uFEFFExport\r\n\r\n${text.replaceAll(',', '\t').replaceAll('\n', '\r\n')}`];
}

const TRADES = 'Date,Instrument,Side,Amount,Price\n2026-03-02,BTC-27MAR26-70000-C,sell,5.0,0.0215';

describe('an exchange’s file', () => {
  it.each([
    ['trades', TRADES],
    ['trades', 'Date(UTC),Pair,Side,Price,Executed,Amount\n2026-03-02,BTCUSDT,BUY,64000,0.1BTC,6400USDT'],
    ['trades', 'txid,pair,time,type,price,cost,vol\nT1,XXBTZUSD,2026-03-02,buy,64000,6400,0.1'],
    ['trades', 'txid,time,type,asset,amount,fee,balance\nL1,2026-03-02,trade,BTC,-0.1,0,0.4'],
    ['trades', 'Timestamp,Transaction Type,Asset,Quantity Transacted\n2026-03-02,Buy,BTC,0.1'],
    ['trades', 'UTC_Time,Account,Operation,Coin,Change\n2026-03-02,Spot,Transaction Buy,BTC,0.1'],
    ['trades', 'Run Date,Action,Symbol,Quantity,Amount ($)\n03/02/2026,YOU BOUGHT,ABC,5,-50.00'],
    ['trades', 'Symbol,Date/Time,Quantity,T. Price,Proceeds\nABC,2026-03-02,-5,10.00,50.00'],
    ['trades', 'Type,Datetime,Amount,Value,Rate,Sub Type\nMarket,2026-03-02,0.1 BTC,6400 USD,64000 USD,Buy'],
    ['positions', 'Instrument,Size,Avg Price,Mark Price\nBTC-27MAR26-70000-C,-5.0,0.0215,0.0212'],
    ['positions', 'Account Number,Symbol,Quantity,Current Value\n123,ABC,5,$50.00'],
    ['prices', 'Date,Open,High,Low,Close,Volume\n2026-03-02,64000.00,64890.10,63420.00,64210.55,21044.2'],
    ['prices', 'snapped_at,price,market_cap,total_volume\n2026-03-02,64000.5,1,2'],
    ['prices', 'Date,Price\n2026-03-02,64000.5'],
  ])('is refused as %s: %j', (kind, original) => {
    for (const text of variantsOf(original)) {
      const refusal = { ok: false, problem: refuseMarketData(tableOf(text)) };
      expect(findMarketData(tableOf(text))?.kind).toBe(kind);
      expect([recognise(text), parseRows(text)]).toEqual([refusal, refusal]);
    }
  });

  it('is told apart from payments that also have a price', () => {
    expect(findMarketData(tableOf('From,To,Asset,Amount,Gas price\n1,2,BTC,0.1,20'))).toBeNull();
  });

  it('gets the same sentence if the given columns read no row, and is read if they read all', () => {
    const columns = {
      kind: 'trade',
      buyer: '1',
      seller: '2',
      series: 'Instrument',
      quantity: 'Amount',
      premium: 'Price',
    };
    expect(parseRows(TRADES, columns)).toEqual(parseRows(TRADES));
    expect(parseRows(TRADES.replace(/BTC.*-C/, 'C70'), columns).value).toMatchObject([{ quantity: 5 }]);
  });
});

const USD = { asset: 'USD' };

it.each([
  ['Date,Text,Amount,Currency,Balance\n3/1,Pay,12.50,USD,20\n3/2,Best Buy,-7.00,USD,13', {}],
  ['Date,Paid Out,Paid In\n3/1,,$12.50\n3/2,$7.00,', {}],
  ['Date,Withdrawal Amt.,Deposit Amt.\n3/1,0.00,12.50\n3/2,7.00,0.00', USD],
  ['Date,Amount (USD),Transaction Type\n3/1,12.50,credit\n3/2,7.00,debit', {}],
  ['Datum,Af Bij,Bedrag (EUR)\n20260301,Bij,12.50\n20260302,Af,7.00', USD],
  ['Buchungstag,Betrag,Währung,Saldo\n3/1,12.50,EUR,20\n3/2,-7.00,EUR,13', USD],
  [
    'Date,Account,Payee,Amount\n3/1,Checking,Work,12.50\n3/2,Checking,Shop,-7.00',
    { ...USD, direction: 'plus-is-in' },
  ],
  ['Date,Text,Amount\n3/1,Refund,-12.50\n3/2,Shop,7.00', { ...USD, direction: 'plus-is-out' }],
  ['Posting Date,Text,Amount,Balance,Check\n3/1,Pay,12.50,20.00,,\n3/2,Shop,-7.00,13.00,,', USD],
  [
    'Date,Currency,Gross,Net,Balance\n3/1,USD,13.00,12.50,20\n3/2,USD,-7.00,-7.00,13',
    { amount: 'Net', direction: 'plus-is-in' },
  ],
  ['Type,Sender,Recipient,Sum,Currency\nDeposit,1,,12.50,usd\nTransfer,1,2,7.00,usd', {}],
])('%j is read, and leaves only %j to the user', (original, answers) => {
  for (const text of variantsOf(original)) {
    const { shape, fields } = recognise(text).value;
    const open = SHAPES[shape].fields.filter((field) => fields[field] === undefined);
    expect(open.sort()).toEqual(Object.keys(answers).sort());
    const columns = toColumns({ shape, fields: { ...fields, ...answers } });
    expect(parseRows(text, columns).value).toMatchObject([
      { kind: 'deposit', account: 1, asset: 'USD', amount: '12.50' },
      { kind: 'transfer', account: 1, to: 2, asset: 'USD', amount: '7.00' },
    ]);
    expect(previewRows(tableOf(text), declaration, columns).value).toEqual([
      expect.stringMatching(/deposit.*12\.50 USD/),
      expect.stringMatching(/pays 7\.00 USD/),
    ]);
  }
});

it('chooses no column by its values alone, or by its heading alone', () => {
  expect(recognise('Date,Temperature\n3/1,12.50').value).toEqual({ shape: null, fields: {}, doubts: {} });
  expect(recognise('From,To,Amount\n1,2,5\n1,Ben,6').value).toEqual({
    shape: 'transfers',
    fields: { account: 'From', amount: 'Amount' },
    doubts: { to: expect.stringMatching(/Ben.*line 3/) },
  });
});

it.each([
  ['03/01/2026,-7.00,*,,Shop\n03/02/2026,12.50,*,,Pay', /line 1.*header/],
  ['Date,Amount,State\n3/1,5.00,COMPLETED\n3/2,-7.00,REVERTED', /line 3.*REVERTED/],
  ['Date,Amount,Note\nMarch,1,250.00,', /line 2.*3 columns/],
  ['Name,City\nAnn,Paris', /amounts/],
])('%j is refused with its cause', (text, cause) => expect(recognise(text).problem).toMatch(cause));

it.each(['-5.00,credit', '-5.00,debit', '5.00,fee', '5.00,'])('a marked amount of %j is refused', (row) => {
  const columns = { ...USD, account: '1', to: '2', in: 'Sum', out: 'Sum', direction: 'Mark' };
  expect(parseRows(`Sum,Mark\n7.00,debit\n${row}`, columns).problem).toMatch(/^line 3, column 2/);
});
