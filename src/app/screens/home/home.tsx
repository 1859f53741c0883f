/** Home. */
export function Home() {
  return <main className="reading" />;
}
