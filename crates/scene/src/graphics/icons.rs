//! Icons as SVG path data. An unknown name gives an empty string.

/// The icon of a log entry. It is centred on the origin and about 14 units wide.
pub fn entry(name: &str) -> &'static str {
    match name {
        "legendary-sword" => "M6 -6 L-2.5 2.5 M-5.5 0.5 L-0.5 5.5 M-3 3 L-6 6",
        "magic-shield" => "M0 -6.5 L5.5 -4.5 V0 Q5.5 4.5 0 6.5 Q-5.5 4.5 -5.5 0 V-4.5 Z",
        _ => "",
    }
}

pub(crate) const BUTTON_SIZE: f64 = 24.0;

/// The icon of a button, in a square of [`BUTTON_SIZE`].
pub fn button(name: &str) -> &'static str {
    match name {
        "crash" => "M13 2 L5 14 H11 L9 22 L19 9 H12.5 Z",
        "retry" => "M20 12 A8 8 0 1 1 17 5.8 M17.5 1.5 V6.5 H12.5",
        "buy" => "M21 3 L20 8 L11 17 L7 13 L16 4 Z M4.5 11 L13 19.5 M8.5 15.5 L4 20",
        "burst" => {
            "M7 8.5 A3 3 0 1 0 7 2.5 A3 3 0 1 0 7 8.5 M17 8.5 A3 3 0 1 0 17 2.5 A3 3 0 1 0 17 8.5 M2 20 C2 11 12 11 12 20 Z M12 20 C12 11 22 11 22 20 Z"
        }
        "lose" => "M4 5 H20 V15 H12 L7 20 V15 H4 Z M9.5 7.5 L14.5 12.5 M14.5 7.5 L9.5 12.5",
        "new" => "M12 4 V20 M4 12 H20",
        "play" => "M7 4 L20 12 L7 20 Z",
        "pause" => "M8 4 V20 M16 4 V20",
        "step" => "M5 4 L15 12 L5 20 Z M19 4 V20",
        "skip" => "M3 5 L11 12 L3 19 Z M12 5 L20 12 L12 19 Z",
        "back" => "M19 4 L9 12 L19 20 Z M5 4 V20",
        "start-over" => "M4 12 A8 8 0 1 0 7 5.8 M6.5 1.5 V6.5 H11.5",
        "on" => "M4 12 H19 M13 6 L19 12 L13 18",
        "undo" => "M4 9 H14 A6 6 0 0 1 14 21 H8 M8.5 4 L3.5 9 L8.5 14",
        "redo" => "M20 9 H10 A6 6 0 0 0 10 21 H16 M15.5 4 L20.5 9 L15.5 14",
        "full-screen" => "M4 9 V4 H9 M15 4 H20 V9 M20 15 V20 H15 M9 20 H4 V15",
        "look" => "M2 12 C6 5 18 5 22 12 C18 19 6 19 2 12 Z M12 9 A3 3 0 1 0 12.1 9",
        "more" => "M5 12 H5.1 M12 12 H12.1 M19 12 H19.1",
        "power" => "M12 3 V12 M6.5 7 A8 8 0 1 0 17.5 7",
        "share" => "M12 15 V3 M8 7 L12 3 L16 7 M6 11 H4 V21 H20 V11 H18",
        "scissors" => "M9 6.5 A3 3 0 1 0 9 6.6 M9 17.5 A3 3 0 1 0 9 17.6 M8.5 8.5 L21 18 M8.5 15.5 L21 6",
        "sliders" => "M3 8 H21 M3 16 H21 M15 5 V11 M9 13 V19",
        "previous" => "M15 5 L8 12 L15 19",
        "next" => "M9 5 L16 12 L9 19",
        "edit" => "M4 20 L5 15 L16 4 L20 8 L9 19 Z M13.5 6.5 L17.5 10.5",
        "list" => "M4 6 H4.1 M4 12 H4.1 M4 18 H4.1 M9 6 H20 M9 12 H20 M9 18 H20",
        "copy" => "M9 9 H20 V20 H9 Z M5 15 H4 V4 H15 V5",
        "download" => "M12 3 V15 M7 10 L12 15 L17 10 M4 20 H20",
        "print" => "M7 8 V3 H17 V8 M7 17 H3 V8 H21 V17 H17 M7 13 H17 V21 H7 Z",
        "chevron" => "M5 9 L12 16 L19 9",
        "check" => "M4 13 L10 19 L20 6",
        "close" => "M6 6 L18 18 M18 6 L6 18",
        _ => "",
    }
}
