/** Says where the visitor's work is kept, and for how long. */
import { KeepButton } from '../../../../app/storage/keep-button.tsx';
import { useLocalTrouble } from '../../../../app/storage/local.ts';
import { useMayBeDeleted, WHEN_DELETED } from '../../../../app/storage/persistence.ts';

interface KeptWhereProps {
  /** The subject of the sentence: "Your progress". */
  readonly what: string;
  /** False while there is nothing to lose. */
  readonly isMade: boolean;
}

export function KeptWhere({ what, isMade }: KeptWhereProps) {
  const trouble = useLocalTrouble();
  const mayBeDeleted = useMayBeDeleted();
  if (trouble !== null) return `${what} lasts only until you close or reload this page.`;
  const risk = isMade && mayBeDeleted ? `, which may delete it ${WHEN_DELETED}` : '';
  return (
    <>
      {`${what} stays in this browser${risk}.`}
      {isMade && <KeepButton />}
    </>
  );
}
