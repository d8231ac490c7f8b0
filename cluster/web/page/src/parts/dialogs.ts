/** Opens a dialog. That closes the order sheet of a phone, so the sheet is opened again afterwards. */
export function openDialog(dialog: HTMLDialogElement): void {
  const sheet = document.querySelector<HTMLElement>(':popover-open');
  dialog.showModal();
  if (sheet) dialog.addEventListener('close', () => sheet.isConnected && sheet.showPopover(), { once: true });
}
