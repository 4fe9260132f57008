//! Checks that servers, customers and routes stay apart in every form and at many sizes.

use std::sync::LazyLock;

use super::*;

const FORMS: [Form; 4] = [Form::Wide, Form::Narrow, Form::SideBySide, Form::Stacked];

fn clients(number: u8) -> Vec<ClientId> {
    (1..=number).map(ClientId::of_customer).collect()
}

/// Layouts for every form and several cluster and crowd sizes, each at the default, a taller and a
/// wider aspect ratio. They take seconds to compute, so the tests share them.
static LAYOUTS: LazyLock<Vec<Layout>> = LazyLock::new(|| layouts().collect());

fn layouts() -> impl Iterator<Item = Layout> {
    let customers = [1, 2, 5, 20];
    let forms = FORMS.into_iter().flat_map(move |form| customers.map(|number| (form, number)));
    forms.flat_map(|(form, number)| {
        let usual = Layout::new(form, 5, &clients(number));
        let ratios = [1.0, 0.8, 1.2].map(|change| change * usual.width / usual.height);
        ratios.into_iter().flat_map(move |ratio| {
            (1..=9).map(move |servers| {
                let space = Space::new(form, number.into(), Some(ratio));
                let ids: Vec<ServerId> = ServerId::all(servers).collect();
                Layout::of_cluster(&space, &ids, &[], &clients(number), 0.0).with_routes()
            })
        })
    })
}

/// Layouts in which the last servers are in a remote region.
fn with_regions() -> impl Iterator<Item = Layout> {
    let sizes = (2..=6).flat_map(|servers| (1..servers.min(4)).map(move |far| (servers, far)));
    sizes.flat_map(|(servers, far)| {
        [(Form::Wide, 2.4), (Form::Narrow, 1.6)].map(|(form, ratio)| {
            let ids: Vec<ServerId> = ServerId::all(servers).collect();
            let far = &ids[usize::from(servers - far)..];
            Layout::of_cluster(&Space::new(form, 0, Some(ratio)), &ids, far, &[], 0.0)
        })
    })
}

#[test]
fn servers_stand_inside_the_picture_and_apart() {
    for layout in LAYOUTS.iter().cloned().chain(with_regions()) {
        let half = 34.0 * layout.scale;
        for (nth, (_, at)) in layout.servers.iter().enumerate() {
            let margin = at.x.min(at.y).min(layout.width - at.x).min(layout.height - at.y);
            assert!(margin > half + 6.0, "server {nth} of {} is at the edge", layout.servers.len());
            for (_, other) in &layout.servers[..nth] {
                let apart = (at.x - other.x).abs().max((at.y - other.y).abs());
                assert!(apart > 2.0 * half + 10.0, "{nth} of {}: {:?}", layout.servers.len(), layout.form);
            }
        }
    }
}

#[test]
fn customers_stand_inside_the_picture_and_apart() {
    for layout in LAYOUTS.iter() {
        let size = |seat: &Seat| match seat.style {
            CustomerStyle::Row => (380.0, 84.0),
            CustomerStyle::Corner | CustomerStyle::SmallCorner => (120.0, 140.0),
            CustomerStyle::Tall => (180.0, 240.0),
            CustomerStyle::Small => (180.0, 72.0),
            CustomerStyle::Crowd => (20.0, 44.0),
        };
        for (nth, (_, seat)) in layout.clients.iter().enumerate() {
            let (width, height) = size(seat);
            let (width, height) = (seat.scale * width, seat.scale * height);
            assert!(seat.corner.x + width <= layout.width && seat.corner.y + height <= layout.height + 30.0);
            for (_, other) in &layout.clients[..nth] {
                let is_beside = (seat.corner.x - other.corner.x).abs() >= width;
                assert!(is_beside || (seat.corner.y - other.corner.y).abs() >= height, "{:?}", layout.form);
            }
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
fn five_servers_have_strips_on_every_usual_screen() {
    let frame = crate::cluster::tests::frame();
    let screens = [
        (Form::Home, 1.2),
        (Form::HomePhone, 1.3),
        (Form::Wide, 2.3),
        (Form::Narrow, 0.94),
        (Form::Narrow, 0.7),
    ];
    for (form, ratio) in screens {
        assert_eq!(
            Layout::fitting(&frame, &clients(1), form, Some(ratio)).strips.len(),
            5,
            "{form:?} at {ratio}"
        );
    }
}

#[test]
fn unknown_endpoints_have_no_position() {
    let layout = Layout::new(Form::Wide, 3, &clients(1));
    let stranger = Endpoint::Server(ServerId::new(5));
    assert_eq!(layout.at(stranger), None);
    assert_eq!(layout.route(Endpoint::Client(clients(1)[0]), stranger, Lane::Outer), None);
}
