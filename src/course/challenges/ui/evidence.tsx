/** What the asked replicas were told: a table for each slot, with a row for each replica that spoke. */
import type { Game } from './game.ts';

const SLOTS = [1, 2];

export function Evidence({ game, replicas }: { readonly game: Game; readonly replicas: number }) {
  const { statements, asked } = game;
  const ids = Array.from({ length: replicas }, (_, id) => id);
  const values = [...new Map(statements.map(({ digest, payment }) => [digest, payment]))];
  const letterOf = (wanted: string) =>
    String.fromCharCode(65 + values.findIndex(([digest]) => digest === wanted));
  const cell = (slot: number, from: number, to: number) => {
    const said = statements.find((one) => one.slot === slot && one.from === from && one.to === to);
    return said ? <b>{letterOf(said.digest)}</b> : from === to ? '' : asked.includes(to) ? '–' : '?';
  };
  return (
    <section className="evidence" aria-label="Evidence">
      <h2>Who signed what, and for whom</h2>
      <div>
        {SLOTS.map((slot) => (
          <table key={slot}>
            <thead>
              <tr>
                <th scope="col">slot {slot}</th>
                {ids.map((to) => (
                  <th key={to} scope="col">
                    <span>to</span> R{to}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {ids.map((from) => (
                <tr key={from}>
                  <th scope="row">
                    <span>by</span> R{from}
                  </th>
                  {ids.map((to) => (
                    <td key={to}>{cell(slot, from, to)}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
        ))}
      </div>
      <p>
        {values.map(([digest, payment]) => `${letterOf(digest)}: ${payment ?? 'no payment'}. `)}
        ?: not asked. –: nothing has arrived.
      </p>
    </section>
  );
}
