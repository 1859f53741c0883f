/**
 * What can be done to the open protocol: the lies that a replica can tell, and the rules that can be removed.
 */
import { scenarioHash } from '../../routes/scenario-hash.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { useRuleBook } from '../../story/protocol-tab.tsx';

export function Mischief() {
  const protocol = useUi((state) => state.info?.protocol);
  const rules = useRuleBook()?.listings.flatMap(({ lines }) => lines.flatMap((line) => line.rules)) ?? [];
  if (protocol === undefined) return null;
  const runOf = (reason: string) =>
    rules.flatMap(({ without }) => without).find(({ why }) => why === reason)?.scenario;
  return (
    <div className="protocol-pair">
      <section>
        <h2>Lies</h2>
        <p>In the sandbox, click a replica and choose one.</p>
        <ul className="protocol-list">
          {protocol.behaviours
            .filter(({ id }) => id !== 'honest')
            .map(({ id, title }) => (
              <li key={id}>{title}</li>
            ))}
        </ul>
      </section>
      <section>
        <h2>Planted bugs</h2>
        <p>Each run removes one rule, and shows why the protocol has it.</p>
        <ul className="protocol-list">
          {protocol.bugs?.map(({ id, title, why }) => (
            <li key={id}>
              {runOf(why) ? <a href={scenarioHash(protocol.id, runOf(why) ?? '')}>{title}</a> : title}
            </li>
          ))}
        </ul>
      </section>
    </div>
  );
}
