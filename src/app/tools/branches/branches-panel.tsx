/**
 * The list of the session's branches: their acts, where each one forks, and buttons to switch to a branch or
 * to show it beside the open one.
 */

import { Columns2 } from 'lucide-react';
import type { Branch } from '../../../session/open/run-info.ts';
import { formatCount, sentenceCase } from '../../format/names.ts';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { branchName, forkWords } from '../../store/playback/branch-names.ts';
import { Button } from '../../widgets/button.tsx';
import { useNamed } from '../../widgets/names.ts';
import './branches.css';

export function BranchesPanel() {
  const branches = useUi((state) => state.info?.branches ?? null);
  if (branches === null) return null;
  const [first] = branches;
  const gone = (first?.id ?? 1) - 1;
  return (
    <div className="stack">
      {branches.length === 1 && (
        <p className="inset">
          There is one run so far. Go back to any moment and do something different, such as a crash or a
          transfer. The first run stays as a branch, and you can compare the two side by side.
        </p>
      )}
      <ol className="divided">
        {branches.map((branch) => (
          <BranchRow key={branch.id} branch={branch} alone={branches.length === 1} />
        ))}
      </ol>
      {gone > 0 && (
        <p className="hint">
          The sandbox keeps {branches.length} branches, so it has removed {formatCount(gone, 'older one')}.
        </p>
      )}
    </div>
  );
}

function BranchRow({ branch, alone }: { readonly branch: Branch; readonly alone: boolean }) {
  const named = useNamed();
  const beside = useUi((state) => state.beside?.branch === branch.id);
  const { switchBranch, standBeside } = useActions();
  const { current, differs, length, id } = branch;
  return (
    <li className="list-row flex-wrap" aria-current={current || undefined}>
      <BranchMark current={current} first={branch.from === null} />
      <div className="flex-fill">
        <p>
          <strong>{sentenceCase(branchName(branch))}</strong> {named(sentenceCase(differs))}{' '}
          {current && <span className="tag">open</span>}
        </p>
        <p className="hint">
          {forkWords(branch)}; {formatCount(length, 'event')} known
        </p>
      </div>
      {!current && !alone && (
        <div className="toggles">
          <Button aria-pressed={beside} onClick={() => void standBeside(beside ? null : id)}>
            <Columns2 size={16} /> Side by side
            <span className="visually-hidden"> with branch {id}</span>
          </Button>
          <Button onClick={() => void switchBranch(id)}>
            Switch<span className="visually-hidden"> to branch {id}</span>
          </Button>
        </div>
      )}
    </li>
  );
}

/** A line that forks, or a straight one for the first branch. The dot of the open branch is filled. */
function BranchMark({ current, first }: { readonly current: boolean; readonly first: boolean }) {
  return (
    <svg className="branch-mark" viewBox="0 0 24 28" aria-hidden="true">
      <path d={first ? 'M8 0V28' : 'M8 0V6C8 12 16 10 16 16V28'} />
      <circle className={current ? 'is-current' : ''} cx={first ? 8 : 16} cy="18" r="4.5" />
    </svg>
  );
}
