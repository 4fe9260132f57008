//! Icons for the entries in the log panel, as SVG path data. Each is centred on the origin and about 14
//! units wide.

/// The path data of an icon, or an empty string for an unknown name.
pub fn entry(name: &str) -> &'static str {
    match name {
        "legendary-sword" => "M6 -6 L-2.5 2.5 M-5.5 0.5 L-0.5 5.5 M-3 3 L-6 6",
        "magic-shield" => "M0 -6.5 L5.5 -4.5 V0 Q5.5 4.5 0 6.5 Q-5.5 4.5 -5.5 0 V-4.5 Z",
        // A key, for the entry that opens a client session.
        "open" => "M-6 0 A2.5 2.5 0 1 1 -1 0 A2.5 2.5 0 1 1 -6 0 M-1 0 H6 M3.5 0 V3 M6 0 V3",
        // A flag, for the empty entry with which a leader starts its term.
        "empty" => "M-4 6 V-6 M-4 -6 L5 -3.5 L-4 -1",
        _ => "",
    }
}
