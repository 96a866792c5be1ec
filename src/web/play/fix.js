/* fix - Fix it, which writes the planned moves into the text, and says what they have fixed. */

const canFix = () => Boolean(known.plan?.isWritable);

const missedIn = ({ findings }) => findings.filter(({ missed }) => missed);

function describeMoves({ moves, shards, count }) {
  if (state.isOwn)
    return 'The fix is only simulated. Your system needs the moves below.';
  const [{ name, text, places }] = moves;
  if (shards > 1)
    return `Copies of ${count} moved.`;
  return places.length > 2 ? `Copies of ${name} moved: ${text}.` : `A copy of ${name} moved from ${text}.`;
}

/* Only the check of the new text shows what is fixed. */
function describeFix() {
  if (!state.fix)
    return known.placement?.isPlanned ? 'The fix is only simulated. Your system needs the “planned” steps in the text.' : '';
  const moved = describeMoves(state.fix.plan);
  if (!known.checked || known.checked.hasFailed)
    return moved;
  const left = missedIn(known.checked).map(({ missed }) => missed);
  const [first, ...others] = state.fix.missed.filter(({ missed }) => !left.includes(missed));
  return first ? `Fixed: “${first.message}”${others.length ? `, and ${others.length} more` : ''}. ${moved}` : moved;
}

element('fix').onclick = () => {
  const { plan, checked } = known, flights = rememberPlaces(plan.moves), { text, isWork, isPasted } = state;
  const missed = missedIn(checked).map(({ missed: key, message }) => ({ missed: key, message }));
  keepWork();
  change({ text: getText(explorer, explorer.play_move(state.isOwn)), isWork: false, isPasted: false,
    fix: { plan, missed, before: { text, isWork, isPasted, fix: state.fix } } });
  element('map').querySelector('button')?.focus({ preventScroll: true });
  flyCopies(flights);
};

element('undo').onclick = () => {
  change(state.fix.before);
  element('map').querySelector('button')?.focus({ preventScroll: true });
};
