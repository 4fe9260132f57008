//! Checks that servers, customers and routes stay apart in every form and at many sizes.

use std::sync::LazyLock;

use super::*;

const FORMS: [Form; 5] = [Form::Wide, Form::Low, Form::Narrow, Form::Side, Form::SmallSide];

fn clients(number: u8) -> Vec<ClientId> {
    (1..=number).map(ClientId::of_customer).collect()
}

/// Rings of every size, in each form and with each kind of seating. They take seconds to compute, so the tests share them.
static RINGS: LazyLock<Vec<Layout>> = LazyLock::new(|| {
    let mut layouts = Vec::new();
    for form in FORMS {
        let customer_counts: &[u8] = if form.is_comparison() { &[1] } else { &[1, 2, 6, 20] };
        for &customers in customer_counts {
            layouts.extend((1..=9).map(|servers| arrange(form, servers, customers, 0)));
        }
    }
    layouts
});

/// The last `far` servers are in a remote region.
fn arrange(form: Form, servers: u8, customers: u8, far: u8) -> Layout {
    let ids: Vec<ServerId> = ServerId::all(servers).collect();
    Layout::of_cluster(form, &ids, &ids[usize::from(servers - far)..], &clients(customers), RingParts::Strips)
}

fn with_regions() -> Vec<Layout> {
    let mut layouts = Vec::new();
    for form in [Form::Wide, Form::Low, Form::Narrow] {
        for servers in 2..=9 {
            layouts.extend((1..servers.min(5)).map(|far| arrange(form, servers, 2, far)));
        }
    }
    layouts
}

fn describe(layout: &Layout) -> String {
    let Layout { form, servers, clients, regions, .. } = layout;
    let arrangement = if regions.is_some() { "regions" } else { "ring" };
    format!("{form:?} {arrangement} with {} servers and {} customers", servers.len(), clients.len())
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn servers_strips_and_customers_stand_inside_the_picture_and_apart() {
    /// The width of a server without its timer.
    const BODY_WIDTH: f64 = 74.0;

    for layout in RINGS.iter().chain(&with_regions()) {
        let picture = Rect { left: 0.0, top: 0.0, width: layout.width, height: layout.height }.grown(1.0);
        let side = BODY_WIDTH * layout.scale;
        let servers = layout.servers.iter().map(|server| Rect::around(server.at, side, side));
        let strips = layout.strips.iter().map(|(_, strip)| *strip);

        let mut taken = layout.reserved();
        for part in servers.chain(strips) {
            for corner in [part.at(0.0, 0.0), part.at(1.0, 1.0)] {
                assert_eq!(picture.distance(corner), 0.0, "{}: {part:?} is clipped", describe(layout));
            }
            assert!(places::is_clear(part, &taken), "{}: {part:?} overlaps", describe(layout));
            taken.push(part);
        }
    }
}

#[test]
fn the_two_directions_never_share_a_line() {
    for layout in RINGS.iter() {
        for server in &layout.servers {
            let from = Endpoint::Server(server.id);
            for to in layout.endpoints().into_iter().filter(|to| *to != from) {
                let there = layout.route(from, to, Lane::Inner).unwrap();
                let back = layout.route(to, from, Lane::Inner).unwrap();
                assert!(there.at(0.5).distance(back.at(0.5)) >= 2.0 * Lane::Inner.offset() - 0.01);
            }
        }
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn every_ring_beside_one_or_two_customers_has_room_for_receipts() {
    for layout in RINGS.iter().filter(|layout| !layout.has_crowd() && !layout.form.is_comparison()) {
        let strip_width = layout.strips.first().map_or(0.0, |(_, strip)| strip.width);
        assert!(strip_width >= 2.0 * STRIP_STEP, "{}", describe(layout));
    }
}

#[test]
fn unknown_endpoints_have_no_position() {
    let layout = Layout::new(Form::Wide, 3, &clients(1));
    let stranger = Endpoint::Server(ServerId::new(5));
    assert_eq!(layout.at(stranger), None);
    assert_eq!(layout.route(Endpoint::Client(clients(1)[0]), stranger, Lane::Outer), None);
}
