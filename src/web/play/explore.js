/* explore - all views of the explorer, in place of the map. They show and change the same state. */

let wantsViews = false;
let areViewsCurrent = false; /* so that a lesson or an open view is still there on return */

/* An invalid text has no views, so the map's place shows its message. */
function drawViews() {
  const isOpen = wantsViews && Boolean(known.placement);
  element('explorer').hidden = !isOpen;
  element('home').hidden = isOpen;
  document.documentElement.classList.toggle('exploring', isOpen);
  if (!isOpen) {
    followLevels(true); /* Back has nothing to leave in hidden views */
    return;
  }
  if (!areViewsCurrent)
    withText(failureLines(), explorer.play_explore);
  areViewsCurrent = true;
  followWindow();
  followExplorer(); /* a lesson can begin with a failure */
}

/* Called when the text or the failures have changed. */
function showInViews(isByExplorer) {
  areViewsCurrent = isByExplorer;
  if (!isByExplorer)
    drawViews();
}

/* Takes the explorer's edits and steps into the state. Called after each of its events. */
function followExplorer() {
  if (!areViewsCurrent)
    return;
  const text = getText(explorer, explorer.play_edited()) || state.text;
  const { failures } = readAnswer(explorer.play_explored());
  if (text !== state.text)
    change({ ...editedText(text), failures }, 'explorer');
  else if (!isSameList(failures, state.failures))
    change({ failures }, 'explorer');
}

element('explore').onclick = () => {
  wantsViews = true;
  drawViews();
  followLevels(false);
  (known.placement ? display : editor).focus();
};
element('leave').onclick = () => {
  wantsViews = false;
  drawViews();
  element(element('side').hidden ? 'edit' : 'explore').focus();
};
