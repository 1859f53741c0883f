/** Lets a `style` set custom properties of CSS, which React's own type does not know. */
import 'react';

declare module 'react' {
  interface CSSProperties {
    [name: `--${string}`]: string | number;
  }
}
