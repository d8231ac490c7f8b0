// What the browser keeps for the page. Where storage is blocked or full, values last until the page is closed.
type Values = Record<string, string | undefined>;

function valuesOf(area: () => Storage): Values {
  const unsaved = new Map<string, string | undefined>();
  const write = (name: string, value: string | undefined): true => {
    try {
      if (value === undefined) area().removeItem(name);
      else area().setItem(name, value);
      unsaved.delete(name);
    } catch {
      unsaved.set(name, value);
    }
    return true;
  };
  const read = (name: string): string | undefined => {
    try {
      return unsaved.has(name) ? unsaved.get(name) : (area().getItem(name) ?? undefined);
    } catch {
      return undefined;
    }
  };
  return new Proxy<Values>(
    {},
    {
      get: (_, name: string) => read(name),
      set: (_, name: string, value) => write(name, value),
      deleteProperty: (_, name: string) => write(name, undefined),
    },
  );
}

export const stored = valuesOf(() => localStorage);
export const storedInTab = valuesOf(() => sessionStorage);

/** Whether a value of the size of a key would survive a reload. */
export function canStore(): boolean {
  try {
    localStorage.setItem('probe', '0'.repeat(256));
    localStorage.removeItem('probe');
    return true;
  } catch {
    return false;
  }
}

/** Reads a list that was stored as JSON. Anything else counts as empty. */
export function listIn<T>(text: string | undefined): T[] {
  try {
    const value: unknown = JSON.parse(text ?? '[]');
    return Array.isArray(value) ? value : [];
  } catch {
    return [];
  }
}

const DRAFTS_KEPT = 20;
const drafts = (): [name: string, value: unknown][] => listIn(storedInTab.drafts);

/** What somebody had entered under this name, before they went to another page of this tab. */
export const draftOf = <T>(name: string): T | undefined => drafts().find(([one]) => one === name)?.[1] as T | undefined;

/** Keeps a draft. Without a value, it deletes the draft. */
export function keepDraft(name: string, value?: object): void {
  const others = drafts().filter(([one]) => one !== name);
  storedInTab.drafts = JSON.stringify(value ? [[name, value], ...others].slice(0, DRAFTS_KEPT) : others);
}
