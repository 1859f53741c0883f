/** The tree of majorities of one replica, with a choice of another replica or of the usual board. */
import { type ReactNode, useContext, useState } from 'react';
import type { ReplicaId } from '../../../core/kernel/ids.ts';
import { useValueColours } from '../../parts/value-chip.tsx';
import { useAsk, useRunKey } from '../../store/hooks/use-ask.ts';
import { useCursor, useUi } from '../../store/hooks/use-store.ts';
import { selectSubjectReplica } from '../../store/state/subject.ts';
import { Select } from '../../widgets/fields/select.tsx';
import { useNamed } from '../../widgets/names.ts';
import { BoardSideContext } from '../parts/side.ts';
import { listReports } from './layout.ts';
import { TreeDrawing } from './tree-drawing.tsx';
import './majorities.css';

const TABLE = 'table';

export function MajorityBoard({ table }: { readonly table: ReactNode }): ReactNode {
  const named = useNamed();
  const colourOf = useValueColours();
  const [showsTable, setShowsTable] = useState(false);
  const [wanted, choose] = useWantedReplica();
  const cursor = useCursor();
  const viewer = useUi(({ frame }) => frame?.viewer);
  const generation = useUi(({ info }) => info?.generation);
  const values = useUi(({ frame }) => frame?.task?.values.join('\n'))?.split('\n') ?? [];
  const side = useContext(BoardSideContext);
  const key = `${cursor} ${wanted} ${viewer} ${generation} ${side?.branch} ${useRunKey()}`;
  const {
    value: answer,
    problem,
    loading,
  } = useAsk(key, (engine) => engine.majorities(cursor, wanted, side));
  const shown = answer?.shown;
  if (problem !== null || shown === null) return table;
  const hasDefaults = shown && listReports(shown.tree.root).some(({ isDefault }) => isDefault);
  const show = (choice: ReplicaId | typeof TABLE): void => {
    setShowsTable(choice === TABLE);
    if (choice !== TABLE) choose(choice);
  };
  return (
    <div className="majorities flex-column" aria-busy={loading}>
      <div className="majorities-bar">
        {answer && shown && (
          <Select
            aria-label="What the board shows"
            value={showsTable ? TABLE : shown.replica}
            options={[
              ...answer.replicas.map((id) => [id, named(`R${id}’s decision`)] as const),
              [TABLE, 'Table of all replicas'],
            ]}
            onChange={show}
          />
        )}
        {shown &&
          !showsTable &&
          values.map((value) => (
            <span key={value}>
              <span className="value-chip" data-colour={colourOf(value)}>
                {value.charAt(0).toUpperCase()}
              </span>{' '}
              {value}
            </span>
          ))}
      </div>
      {showsTable ? table : shown && <TreeDrawing key={shown.replica} tree={shown.tree} />}
      {hasDefaults && !showsTable && (
        <p className="hint">A pale vote is the default, which stands for silence.</p>
      )}
    </div>
  );
}

/** The subject of the step, until the user chooses. A click on the ring is a new choice. */
function useWantedReplica(): readonly [ReplicaId, (replica: ReplicaId) => void] {
  const subject = useUi(selectSubjectReplica);
  const selected = useUi(({ selection }) => (selection?.kind === 'replica' ? selection.replica : null));
  const [choice, setChoice] = useState<{
    readonly replica: ReplicaId;
    readonly selected: ReplicaId | null;
  }>();
  return [
    choice?.selected === selected ? choice.replica : subject,
    (replica) => setChoice({ replica, selected }),
  ];
}
