//! Places the servers in two regions below the customers. Each region is a floor with two rows, and its columns
//! are counted from the gap outwards.
//!
//! ```text
//!  column 1   0             0   1
//!      ┌─────────┐       ┌─────────┐
//!      │      E  │       │  A      │ top row
//!      │  floor  │← gap →│  floor  │
//!      │      D  │       │  B   C  │ bottom row
//!      └─────────┘       └─────────┘
//!          far              near     names
//! ```

use model::ids::ServerId;
use model::sort::SortFew;

use super::{Layout, PlacedServer, SERVER_SCALE_MIN};
use crate::graphics::geometry::{Point, Rect};

const GAP: f64 = 110.0;
const PHONE_GAP: f64 = 62.0;
/// The space between a floor and the side of the picture.
const SIDE_MARGIN: f64 = 4.0;
const NAMES_HEIGHT: f64 = 26.0;

/// Even a region with one column of servers needs a second, for their strips or their stock.
const COLUMNS_MIN: usize = 2;
const COLUMN_WIDTH_MAX: f64 = 140.0;

/// Servers of full size need this much room. They shrink if there is less.
const FULL_COLUMN_WIDTH: f64 = 104.0;
const FULL_FLOOR_HEIGHT: f64 = 300.0;

/// The distance from the top of a row to the centres of its servers, before scaling.
const TOP_ROW_INSET: f64 = 74.0;
const BOTTOM_ROW_INSET: f64 = 68.0;

struct Region {
    servers: Vec<ServerId>,
    /// -1 to the left of the gap, and 1 to the right.
    direction: f64,
}

/// The measures that both regions share.
struct Grid {
    gap: f64,
    gap_center: Point,
    column_width: f64,
    floor_top: f64,
    floor_height: f64,
    server_scale: f64,
}

impl Layout {
    /// Adds the two floors, their servers, and strips if those have room.
    pub(super) fn with_regions(self, ids: &[ServerId], far_ids: &[ServerId]) -> Layout {
        let (mut left, right): (Vec<ServerId>, Vec<ServerId>) =
            ids.iter().partition(|id| far_ids.contains(id));
        // Put the last server at the top left, so that the letters run clockwise as on the ring.
        left.rotate_right(1);
        let far = Region { servers: left, direction: -1.0 };
        let near = Region { servers: right, direction: 1.0 };

        let grid = Grid::new(&self, far.columns(), near.columns());
        let mut servers = grid.servers(&far);
        servers.extend(grid.servers(&near));
        servers.sort_few_by_key(|server| server.id);
        let regions = Some([grid.floor(&far), grid.floor(&near)]);
        let layout = Layout { middle: grid.gap_center, scale: grid.server_scale, servers, regions, ..self };

        // Prefer strips of two columns to strips of one.
        let strips = layout.place_strips(2).or_else(|| layout.place_strips(1)).unwrap_or_default();
        Layout { strips, ..layout }
    }
}

impl Region {
    fn columns(&self) -> f64 {
        self.servers.len().div_ceil(2).max(COLUMNS_MIN) as f64
    }
}

impl Grid {
    fn new(layout: &Layout, far_columns: f64, near_columns: f64) -> Grid {
        let area = layout.below_customers();
        let gap = if layout.form.is_small() { PHONE_GAP } else { GAP };
        let floors_width = area.width - 2.0 * SIDE_MARGIN - gap;
        let column_width = (floors_width / (far_columns + near_columns)).min(COLUMN_WIDTH_MAX);
        let floor_height = area.height - NAMES_HEIGHT;

        let fitting_scale = (column_width / FULL_COLUMN_WIDTH).min(floor_height / FULL_FLOOR_HEIGHT);
        let server_scale = layout.form.server_scale().min(fitting_scale).max(SERVER_SCALE_MIN);

        // The two floors together are centred, so the wider one pushes the gap aside.
        let gap_shift = column_width * (far_columns - near_columns) / 2.0;
        let gap_center = Point::new(area.center().x + gap_shift, area.top + floor_height / 2.0);

        Grid { gap, gap_center, column_width, floor_top: area.top, floor_height, server_scale }
    }

    fn floor(&self, region: &Region) -> Rect {
        let center = Point::new(self.x(region, region.columns() / 2.0), self.gap_center.y);
        Rect::around(center, self.column_width * region.columns(), self.floor_height)
    }

    fn servers(&self, region: &Region) -> Vec<PlacedServer> {
        let scale = self.server_scale;
        let top_row_y = self.floor_top + TOP_ROW_INSET * scale;
        let bottom_row_y = self.gap_center.y + BOTTOM_ROW_INSET * scale;

        let mut servers = Vec::new();
        for (nth, &id) in region.servers.iter().enumerate() {
            // Column 0 fills from the top. The others fill from the bottom, which leaves room beside a crown in the top row.
            let column = nth / 2;
            let rows = if column == 0 { [top_row_y, bottom_row_y] } else { [bottom_row_y, top_row_y] };
            let at = Point::new(self.x(region, column as f64 + 0.5), rows[nth % 2]);
            servers.push(PlacedServer { id, at, scale });
        }
        servers
    }

    /// The position that lies this many columns inside a region.
    fn x(&self, region: &Region, columns: f64) -> f64 {
        self.gap_center.x + region.direction * (self.gap / 2.0 + self.column_width * columns)
    }
}
