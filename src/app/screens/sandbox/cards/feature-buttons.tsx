/** The buttons that features add to the sandbox's header. */
import type { ButtonLinks } from '../../../routes/links.ts';

const files = import.meta.glob<ButtonLinks>('../../../../features/*/ui/links/header.ts', {
  eager: true,
  import: 'links',
});

export function FeatureButtons() {
  return Object.entries(files).map(([file, { Button }]) => <Button key={file} />);
}
