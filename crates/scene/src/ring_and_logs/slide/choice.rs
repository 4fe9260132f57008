//! Chooses the picture's optional marks. The painters only read this choice, so a new mark needs a field, and
//! with it a decision for slides.

use crate::ring_and_logs::canvas::Focus;
use crate::ring_and_logs::layout::RaftLayout;

#[derive(Clone, Copy)]
pub(in crate::ring_and_logs) struct Marks {
    /// Whatever belongs to the frame's step, and not to its state.
    pub step: bool,
    pub messages: bool,
    pub timers: bool,
    /// The term on the floor of each side of a partition.
    pub floor_terms: bool,
    /// The band behind the row of the server that acts.
    pub acting_row: bool,
    /// The outlines of the entries that are on their way.
    pub awaited: bool,
    /// The bar before the row of a server that is cut off.
    pub cut_off_bars: bool,
    /// The cited values, written out in their rows or beside the ring.
    pub variables: bool,
    /// The headings of columns in which no log has an entry.
    pub empty_indexes: bool,
    /// The word or the sign on a no-op and on the start of a session.
    pub entry_kinds: bool,
    /// A removed entry is named by its item, and not by its term.
    pub removed_items: bool,
    /// A cited nextIndex has its triangle and its name, because no legend explains it.
    pub named_next_index: bool,
    /// Votes and copies are tallied beside the ring, and not counted in its corners and its footer.
    pub tallies: bool,
    /// The names of arrows stand on horizontal plates.
    pub name_plates: bool,
    /// A partition's wall ends before it would cross a text.
    pub short_wall: bool,
}

impl Marks {
    const PAGE: Marks = Marks {
        step: true,
        messages: true,
        timers: true,
        floor_terms: true,
        acting_row: true,
        awaited: true,
        cut_off_bars: true,
        variables: true,
        empty_indexes: true,
        entry_kinds: true,
        removed_items: false,
        named_next_index: false,
        tallies: false,
        name_plates: false,
        short_wall: false,
    };

    /// A slide at rest, on its title screen, with its ring beside its logs.
    const SLIDE: Marks = Marks {
        step: false,
        messages: false,
        timers: false,
        floor_terms: false,
        acting_row: false,
        awaited: false,
        cut_off_bars: false,
        variables: false,
        empty_indexes: false,
        entry_kinds: false,
        removed_items: true,
        named_next_index: true,
        tallies: true,
        name_plates: true,
        short_wall: true,
    };

    pub(in crate::ring_and_logs) fn choose(layout: &RaftLayout, focus: Focus) -> Marks {
        if !layout.playback.is_slide() {
            return Marks::PAGE;
        }
        Marks {
            step: focus.is_explained,
            messages: focus.is_moving,
            // Beside logs, a slide is about those, and not about time.
            timers: !layout.panels.has_rows(),
            // The ring's wall is enough.
            cut_off_bars: !layout.panels.ring,
            ..Marks::SLIDE
        }
    }
}
