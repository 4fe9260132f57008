//! Lesson 4's rows: each server's two newest purchases, and its copy of Cheolsu's balance. An outlined entry is stored,
//! and a solid one is applied.

use model::frame::{Answer, Client, Entry, Fact, Frame, MessageKind, Packet, Server, Verdict};
use model::ids::{ClientId, Endpoint, ServerId};
use model::promise::PromiseId;
use model::shop::Item;
use model::words::{Words, plain};

use super::{Trails, cast, of_customer, order, plan};
use crate::Scene;
use crate::cluster::PacketShape;
use crate::graphics::arrow::ArrowKind;
use crate::graphics::geometry::{Point, Rect, along, fractions};
use crate::graphics::items::draw_item;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, circle, group, rectangle};
use crate::graphics::tile::{Tile, corner_radius};
use crate::queries::{all_accept_writes, is_refused};
use crate::story_view::lesson_pictures::parts::{label, saying, text};
use crate::story_view::lesson_pictures::row_grid::Plan;
use crate::story_view::lesson_pictures::{Picture, Shared};
use crate::text::description::labelled;
use crate::text::labels::{args, money};

const COLUMNS: usize = 2;

#[derive(Clone, Debug, PartialEq)]
pub(in crate::story_view::lesson_pictures) struct Balances {
    plan: &'static Plan,
    rows: Vec<Row>,
    /// The column of an order that every server with it has refused.
    refused: Option<usize>,
    /// The leader, while its sequence is being copied.
    sequence_of: Option<ServerId>,
    /// The server at which Cheolsu has read his balance, until he orders.
    read_at: Option<ServerId>,
    /// Below Cheolsu: each item with its price until he orders, and then those that he has.
    items: Vec<(Item, Option<i64>)>,
    speech: Option<&'static str>,
    pub trails: Trails,
}

#[derive(Clone, Debug, PartialEq)]
struct Row {
    server: ServerId,
    tiles: Vec<Tile>,
    /// `None` while the server is down.
    balance: Option<i64>,
    /// It has sold on its own, and the copies have diverged.
    is_culprit: bool,
    /// The leader to which it has just sent Cheolsu.
    redirects_to: Option<ServerId>,
}

fn purchases(server: &Server) -> Vec<&Entry> {
    let mut all = Vec::from_iter(server.log.iter().filter(|entry| entry.item.is_some()));
    all.split_off(all.len().saturating_sub(COLUMNS))
}

fn facts(frame: &Frame) -> impl Iterator<Item = &Fact> {
    frame.episode.iter().flat_map(|episode| &episode.lines).map(|line| &line.fact)
}

/// Each server that has sold Cheolsu something on its own, with the item.
fn lone_sales(frame: &Frame, cheolsu: &Client) -> Vec<(ServerId, Item)> {
    let sale = |fact: &Fact| {
        let Fact::Tells { server, number, answer: Answer::Done, .. } = *fact else { return None };
        Some((server, cheolsu.requests.iter().find(|request| request.number == number)?.item))
    };
    if all_accept_writes(frame) { facts(frame).filter_map(sale).collect() } else { Vec::new() }
}

/// The leader to which a server has sent Cheolsu, until that leader has his order.
fn redirect(frame: &Frame, from: ServerId) -> Option<ServerId> {
    let leader = frame.leader().filter(|leader| purchases(leader).is_empty())?.id;
    let is_it = |fact: &Fact| matches!(*fact, Fact::Redirects { server, leader: to, .. } if (server, to) == (from, Some(leader)));
    facts(frame).any(is_it).then_some(leader)
}

impl Plan {
    fn entry(&self, server: ServerId, column: usize) -> Rect {
        let content = self.content(server);
        Rect { left: content.left + 1.12 * content.height * column as f64, width: content.height, ..content }
    }

    fn balance(&self, server: ServerId) -> Rect {
        let (content, left) = (self.content(server), self.entry(server, COLUMNS).left + 0.2 * self.note_font);
        Rect { left, width: content.right() - left, ..content }
    }
}

impl Balances {
    pub(in crate::story_view::lesson_pictures) fn draw(shared: Shared) -> Option<Scene> {
        let (frame, plan) = (shared.frame, plan(shared.is_wide()));
        let cheolsu = frame.clients.first()?;
        let sales = lone_sales(frame, cheolsu);
        let have_diverged =
            frame.promises.iter().any(|it| (it.name, it.verdict) == (PromiseId::SameOrder, Verdict::Broken));
        let row = |server: &Server| {
            let tile = |entry: &&Entry| Tile {
                is_committed: entry.index <= server.applied,
                is_unsynced: false,
                ..Tile::of(server, entry)
            };
            let account = frame.accounts.iter().find(|it| it.server == server.id && it.owner == cheolsu.name);
            Row {
                server: server.id,
                tiles: purchases(server).iter().map(tile).collect(),
                balance: account.map(|account| account.money),
                is_culprit: have_diverged && sales.iter().any(|(seller, _)| *seller == server.id),
                redirects_to: redirect(frame, server.id),
            }
        };
        let is_refused_in = |column: &usize| {
            let entries =
                frame.servers.iter().filter_map(|server| Some((server, *purchases(server).get(*column)?)));
            let mut applied = entries.filter(|(server, entry)| entry.index <= server.applied).peekable();
            applied.peek().is_some() && applied.all(|(server, entry)| is_refused(frame, server, entry))
        };
        let is_copied =
            |leader: &&Server| purchases(leader).last().is_some_and(|entry| entry.index > leader.applied);

        let bought = cheolsu.requests.iter().rev().filter(|request| request.answer == Some(Answer::Done));
        let bought = Vec::from_iter(bought.map(|request| (request.item, None)).take(COLUMNS));
        let has_ordered = !cheolsu.requests.is_empty();
        let is_answered =
            cheolsu.requests.len() == 2 && cheolsu.requests.iter().all(|request| !request.waiting);
        let speech = match bought[..] {
            _ if !has_ordered => Some("want-both"),
            [(one, _), (other, _)] if one != other => Some("both"),
            [(Item::LegendarySword, _)] if is_answered => Some("only-sword"),
            [(Item::MagicShield, _)] if is_answered => Some("only-shield"),
            _ => None,
        };

        let mut picture = Balances {
            plan,
            rows: frame.servers.iter().map(row).collect(),
            refused: (0..COLUMNS).rfind(is_refused_in),
            sequence_of: if all_accept_writes(frame) {
                None
            } else {
                frame.leader().filter(is_copied).map(|it| it.id)
            },
            read_at: if has_ordered { None } else { cheolsu.last_view.as_ref().map(|view| view.server) },
            items: if has_ordered {
                bought
            } else {
                Item::ALL.map(|it| (it, Some(frame.prices.of(it)))).into()
            },
            speech,
            trails: Trails::default(),
        };
        picture.add_trails(frame, cheolsu, &sales);
        let packets = frame.packets.iter().filter_map(|packet| message(plan, packet, frame)).collect();
        let (servers, cheolsu) = cast(shared)?;
        Some(shared.bare_scene(Picture::Balances(picture), servers, cheolsu, packets))
    }

    fn add_trails(&mut self, frame: &Frame, cheolsu: &Client, sales: &[(ServerId, Item)]) {
        let (plan, hand) = (self.plan, Endpoint::Client(cheolsu.id));
        let tile = |item| plan.enlarged(order(item));
        for (seller, item) in sales {
            self.trails.add(
                ArrowKind::Solid,
                plan.way(hand, Endpoint::Server(*seller)),
                None,
                vec![tile(*item)],
            );
        }
        let redirecting = self.rows.iter().filter(|row| row.redirects_to.is_some()).map(|row| row.server);
        for server in redirecting.chain(self.read_at) {
            // Several tips would meet in his hand.
            let whole = plan.way(Endpoint::Server(server), hand);
            let way = fractions(16).map(|part| along(&whole, 0.86 * part)).collect();
            self.trails.add(ArrowKind::Solid, way, None, Vec::new());
        }
        if let Some(leader) = self.rows.iter().find_map(|row| row.redirects_to) {
            let orders = cheolsu.requests.iter().rev().filter(|request| request.waiting).take(COLUMNS);
            let way = plan.way(hand, Endpoint::Server(leader));
            self.trails.add(ArrowKind::Dotted, way, None, orders.map(|request| tile(request.item)).collect());
        }
        let Some(leader) = self.sequence_of.and_then(|id| frame.server(id)) else { return };
        for follower in
            frame.servers.iter().filter(|it| it.id != leader.id && it.last_index == leader.last_index)
        {
            let way = plan.way(Endpoint::Server(leader.id), Endpoint::Server(follower.id));
            self.trails.add(ArrowKind::Solid, way, Some(leader.term), Vec::new());
        }
    }

    pub(in crate::story_view::lesson_pictures) fn paint(&self, words: &Words) -> Vec<Shape> {
        let shapes = vec![
            self.trails.shape(),
            group("", self.rows.iter().map(|row| group("", self.row(row, words))).collect()),
            group("", self.headings(words).into_iter().map(Label::shape).collect()),
            group("", self.sequence_of.map(|leader| self.sequence(leader)).unwrap_or_default()),
            group("", self.items(words)),
        ];
        vec![group("rows", shapes)]
    }

    pub(in crate::story_view::lesson_pictures) fn paint_speech(&self, words: &Words) -> Option<Shape> {
        Some(self.plan.speech(self.speech?, false, words))
    }

    fn row(&self, row: &Row, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        if let Some(leader) = row.redirects_to {
            let mouth = plan.content(row.server).at(-0.02, 0.5);
            return vec![saying(&go_to(leader, words), mouth, 0.9 * plan.font, false)];
        }
        let entry = |column: usize| {
            let place = plan.entry(row.server, column);
            let Some(tile) = row.tiles.get(column) else {
                return rectangle("no-op", place, corner_radius(place));
            };
            let icon = tile.item.map(|item| draw_item(item, Point::default(), 0.7 * place.width));
            tile.without_tick(place.width, place.height, Vec::from_iter(icon)).at(place.center())
        };
        let place = plan.balance(row.server);
        let (class, tone) = match row.balance {
            None => ("value gone", ""),
            Some(_) if row.is_culprit => ("bubble", "on-ink"),
            Some(_) => ("value", ""),
        };
        let amount =
            row.balance.map(|won| label(money(won, words), place.center()).size(1.1 * plan.font).bold());
        let balance = [rectangle(class, place, corner_radius(place))]
            .into_iter()
            .chain(amount.map(|it| it.class(tone).shape()));
        (0..COLUMNS)
            .map(entry)
            .chain([group(if row.is_culprit { "alarmed" } else { "" }, balance.collect())])
            .collect()
    }

    fn headings(&self, words: &Words) -> Vec<Label> {
        let (plan, first) = (self.plan, self.rows[0].server);
        let heading =
            |name, x| Label::new(text(name, words), x, 0.5 * plan.note_font).size(plan.note_font).bold();
        let columns = [0, 1].map(|column| plan.entry(first, column).center().x);
        let balance = plan.balance(first);
        let whose = heading("cheolsus-balance", balance.center().x);
        let is_roomy =
            !whose.rect().overlaps(&heading("refused", columns[1]).rect().grown(0.2 * plan.note_font));
        let mut labels = vec![if is_roomy { whose } else { heading("balance", balance.center().x) }];
        labels.push(match self.refused {
            Some(column) => heading("refused", columns[column]).class("alarm"),
            None => heading("log", columns[0].midpoint(columns[1])),
        });
        let read_at = if self.trails.are_shown { self.read_at } else { None };
        let read = read_at.map(|server| {
            let way = plan.way(Endpoint::Server(server), Endpoint::Client(ClientId::of_customer(1)));
            let at = along(&way, 0.45);
            Label::new(text("read", words), at.x, at.y - plan.note_font).size(plan.note_font).bold()
        });
        labels.extend(read);
        labels
    }

    /// Numbers the leader's entries.
    fn sequence(&self, leader: ServerId) -> Vec<Shape> {
        let plan = self.plan;
        let number = |column: usize| {
            let digit = Label::new(column + 1, 0.0, 0.0).size(plan.note_font).bold().class("on-ink");
            let badge = vec![circle("bubble", 0.6 * plan.note_font), digit.shape()];
            group("", badge).at(plan.entry(leader, column).at(0.1, 0.9))
        };
        (0..self.rows[usize::from(leader.index())].tiles.len()).map(number).collect()
    }

    fn items(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let mut shapes = Vec::new();
        for (nth, (item, price)) in self.items.iter().enumerate() {
            let Some(price) = price else {
                let aside = 1.5 * plan.font * (nth as f64 - (self.items.len() - 1) as f64 / 2.0);
                let at = plan.below_figure(0.5);
                shapes.push(draw_item(*item, Point::new(at.x + aside, at.y), 1.4 * plan.font));
                continue;
            };
            let y = plan.below_figure(0.3 + 1.3 * nth as f64).y;
            let price = Label::new(money(*price, words), 1.3 * plan.font, y).anchor(Anchor::Start);
            shapes.push(draw_item(*item, Point::new(0.6 * plan.font, y), plan.font));
            shapes.push(price.size(plan.note_font).bold().shape());
        }
        shapes
    }

    pub(in crate::story_view::lesson_pictures) fn describe(&self, words: &Words) -> Vec<String> {
        let row = |row: &Row| {
            let entry = |(column, tile): (usize, &Tile)| {
                let state = match tile.is_committed {
                    false => text("not-applied", words).replace('\n', " "),
                    true => {
                        text(if self.refused == Some(column) { "refused" } else { "sold" }, words).to_string()
                    }
                };
                Some(format!("{} ({state})", words.text(&format!("item.{}", tile.item?.name()))))
            };
            let mut labels = Vec::from_iter(row.tiles.iter().enumerate().filter_map(entry));
            labels.push(format!("{} {}", text("cheolsus-balance", words), money(row.balance?, words)));
            let redirect = row.redirects_to.map(|leader| format!(" {}", go_to(leader, words)));
            Some(labelled(&row.server.to_string(), &labels) + &redirect.unwrap_or_default())
        };
        let speech = self.speech.map(|name| words.text(&format!("say.{name}")).to_string());
        self.rows.iter().filter_map(row).chain(speech).collect()
    }
}

fn go_to(leader: ServerId, words: &Words) -> String {
    words.fill("say.go-to-leader", &args([("leader", plain(leader))]))
}

/// Heartbeats come in the next lesson, so only the one that announces a commit is shown, as a dot.
fn message(plan: &Plan, packet: &Packet, frame: &Frame) -> Option<PacketShape> {
    let symbol = match (packet.kind, packet.to) {
        (MessageKind::Append, _) => order(packet.item?),
        (MessageKind::Heartbeat, Endpoint::Server(to)) if !all_accept_writes(frame) => {
            let follower = frame.server(to)?;
            let is_news = |entry: &&Entry| {
                entry.index > follower.commit_index && Some(entry.index) <= packet.rpc.leader_commit
            };
            purchases(follower).iter().any(is_news).then(|| circle("pulse", 6.0))?
        }
        _ if packet.term.is_none() => of_customer(packet),
        _ => return None,
    };
    Some(plan.message(packet, symbol))
}
