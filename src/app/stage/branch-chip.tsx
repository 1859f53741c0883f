/**
 * The chip under the stage, shown once there are two branches: it names the open one and opens another beside
 * it.
 */
import { GitBranch } from 'lucide-react';
import { useActions, useUi } from '../store/hooks/use-store.ts';

export function BranchChip() {
  const branches = useUi((state) => state.info?.branches ?? null);
  const beside = useUi((state) => state.beside !== null);
  const { standBeside } = useActions();
  const open = branches?.find(({ current }) => current);
  if (branches === null || branches.length < 2 || open === undefined || beside) return null;
  const other = branches.find(({ id }) => id === open.from) ?? branches.findLast(({ current }) => !current);
  return (
    <span className="chip">
      <GitBranch size={14} aria-hidden="true" /> branch {open.id} of {branches.at(-1)?.id}
      {other !== undefined && (
        <button type="button" className="link" onClick={() => void standBeside(other.id)}>
          Side by side with branch {other.id}
        </button>
      )}
    </span>
  );
}
