//! Checks that servers, customers and routes stay apart in every form and at many sizes.

use std::sync::LazyLock;

use super::*;

const FORMS: [Form; 5] = [Form::Wide, Form::Low, Form::Narrow, Form::World, Form::SmallWorld];

fn clients(number: u8) -> Vec<ClientId> {
    (1..=number).map(ClientId::of_customer).collect()
}

/// Each form with each number of seats that it can have.
fn seatings() -> impl Iterator<Item = (Form, u8)> {
    let counts = |form: Form| if form.is_comparison() { vec![1] } else { vec![1, 2, 6, 20] };
    FORMS.into_iter().flat_map(move |form| counts(form).into_iter().map(move |count| (form, count)))
}

/// Rings of every size. They take seconds to compute, so the tests share them.
static LAYOUTS: LazyLock<Vec<Layout>> = LazyLock::new(|| {
    let rings = |(form, count)| (1..=9).map(move |servers| arrange(form, servers, count, 0));
    seatings().flat_map(rings).collect()
});

/// The last `far` servers are in a remote region.
fn arrange(form: Form, servers: u8, customers: u8, far: u8) -> Layout {
    let ids: Vec<ServerId> = ServerId::all(servers).collect();
    Layout::of_cluster(form, &ids, &ids[usize::from(servers - far)..], &clients(customers), true)
}

fn with_regions() -> impl Iterator<Item = Layout> {
    let sizes = (2..=9).flat_map(|servers| (1..servers.min(5)).map(move |far| (servers, far)));
    sizes.flat_map(|(servers, far)| FORMS[..3].iter().map(move |form| arrange(*form, servers, 2, far)))
}

#[test]
fn servers_strips_and_customers_stand_inside_the_picture_and_apart() {
    for layout in LAYOUTS.iter().cloned().chain(with_regions()) {
        let what = (layout.form, layout.servers.len(), layout.clients.len(), layout.regions.is_some());
        let side = 74.0 * layout.scale;
        let servers = layout.servers.iter().map(|(_, at)| Rect::around(*at, side, side));
        let parts: Vec<Rect> = servers.chain(layout.strips.iter().map(|(_, strip)| *strip)).collect();
        let picture = Rect { left: 0.0, top: 0.0, width: layout.width, height: layout.height }.grown(1.0);
        for (nth, part) in parts.iter().enumerate() {
            let is_inside =
                [part.at(0.0, 0.0), part.at(1.0, 1.0)].iter().all(|at| picture.distance(*at) == 0.0);
            assert!(is_inside, "part {nth} of {what:?} is clipped");
            let mut others = parts[..nth].iter().copied().chain(layout.reserved());
            assert!(others.all(|other| !other.overlaps(part)), "part {nth} of {what:?} overlaps");
        }
    }
}

#[test]
fn the_two_directions_never_share_a_line() {
    for layout in LAYOUTS.iter() {
        let endpoints: Vec<Endpoint> = layout.places().collect();
        let servers = endpoints.iter().filter(|place| matches!(place, Endpoint::Server(_)));
        for (a, b) in servers.flat_map(|a| endpoints.iter().filter(move |b| a != *b).map(move |b| (*a, *b))) {
            let there = layout.route(a, b, Lane::Inner).unwrap();
            let back = layout.route(b, a, Lane::Inner).unwrap();
            assert!(there.at(0.5).distance(back.at(0.5)) >= 2.0 * Lane::Inner.offset() - 0.01);
        }
    }
}

#[test]
fn every_ring_beside_one_or_two_customers_has_room_for_receipts() {
    let layouts = LAYOUTS.iter().filter(|it| !it.has_crowd() && !it.form.is_comparison());
    let without =
        layouts.filter(|it| it.strips.first().is_none_or(|(_, strip)| strip.width < 2.0 * STRIP_STEP));
    assert_eq!(Vec::from_iter(without.map(|it| (it.form, it.servers.len(), it.clients.len()))), []);
}

#[test]
fn unknown_endpoints_have_no_position() {
    let layout = Layout::new(Form::Wide, 3, &clients(1));
    let stranger = Endpoint::Server(ServerId::new(5));
    assert_eq!(layout.at(stranger), None);
    assert_eq!(layout.route(Endpoint::Client(clients(1)[0]), stranger, Lane::Outer), None);
}
