import { msg, str } from '@lit/localize';

/** Translates how the server names a person: "the founder", "account 8" or "Mona (account 8)". */
export const personName = (name: string): string =>
  name === 'the founder'
    ? msg('the founder')
    : name.replace(/(^|\()account (\d+)(?=\)?$)/, (_, before, number) => before + msg(str`account ${number}`));
