//! The table of everything that the generated pages need of a lesson or an incident, beyond its definition in `lessons`
//! and its texts. None of it is part of the worker.

use model::frame::{Frame, Role};
use model::lesson::LessonId;
use model::time::Time;
use scene::story_view::lesson_pictures::rows::servers_with_purchases;

use crate::thumbnails::Motif::{Cheolsu, Copies, Log, Picture, Question, Refusal, Server, Yeonghui};
use crate::thumbnails::{Shot, is_refusal};

pub(crate) struct Row {
    pub id: LessonId,
    pub illustration: Illustration,
    /// Whether a frame shows what the class question takes for granted.
    pub premise: fn(&Frame) -> bool,
}

pub(crate) enum Illustration {
    /// A lesson has a small drawing of its first chapter.
    Thumbnail(Shot),
    /// The same for the chapter with this index.
    ThumbnailOfChapter(usize, Shot),
    /// An incident has its whole picture at this time.
    Still(Time),
}

pub(crate) fn row(id: LessonId) -> &'static Row {
    ROWS.iter().find(|row| row.id == id).expect("each lesson has its row")
}

/// The incidents are in the order of their page.
pub(crate) const ROWS: &[Row; LessonId::ALL.len() + LessonId::INCIDENTS.len()] = &[
    Row {
        id: LessonId::SingleServer,
        illustration: Illustration::Thumbnail(Shot {
            moves: &["rise", "million"],
            until: |frame| frame.hosts[0].queue > 90_000,
            figures: &[(Picture(336.0, 110.0), 0.0, 20.0, 0.352)],
        }),
        premise: |frame| {
            let measured = frame.load.as_ref().and_then(|load| load.point.as_ref());
            measured.is_some_and(|point| point.users == 50_000 && point.ms >= 9_000)
        },
    },
    Row {
        id: LessonId::StatelessWebServers,
        illustration: Illustration::Thumbnail(Shot {
            moves: &["add", "add", "add"],
            until: |frame| frame.hosts.last().is_some_and(|host| host.queue > 5_000),
            figures: &[(Picture(150.0, 50.0), 0.0, 2.0, 0.335)],
        }),
        premise: |_| true,
    },
    Row {
        id: LessonId::WriteAheadLog,
        // The payment is on disk, but the sword is not.
        illustration: Illustration::Thumbnail(Shot {
            moves: &[],
            until: |frame| frame.at >= Time::from_ms(1_310),
            figures: &[(Picture(0.0, 86.0), 2.0, 4.0, 0.345)],
        }),
        premise: |_| true,
    },
    Row {
        id: LessonId::LeaderAndFollowers,
        illustration: Illustration::Thumbnail(Shot {
            moves: &["at-once"],
            until: Frame::has_ended,
            figures: &[
                (Server(1), 36.0, 62.0, 0.84),
                (Cheolsu, 72.0, 36.0, 0.66),
                (Server(3), 166.0, 62.0, 0.84),
            ],
        }),
        premise: |_| true,
    },
    Row {
        id: LessonId::Heartbeat,
        illustration: Illustration::Thumbnail(Shot {
            moves: &["crash"],
            until: |frame| frame.servers[0].role == Role::Down,
            figures: &[
                (Server(4), 32.0, 62.0, 0.74),
                (Server(1), 178.0, 62.0, 0.74),
                (Server(0), 102.0, 56.0, 0.98),
            ],
        }),
        premise: |frame| count(frame, Role::Down) > 0,
    },
    Row {
        id: LessonId::GenerationClock,
        illustration: Illustration::ThumbnailOfChapter(
            1,
            Shot {
                moves: &[],
                until: |frame| frame.packets.iter().any(is_refusal),
                figures: &[
                    (Server(0), 42.0, 74.0, 0.8),
                    (Refusal, 106.0, 74.0, 1.5),
                    (Server(1), 166.0, 74.0, 0.8),
                ],
            },
        ),
        premise: |frame| count(frame, Role::Leader) == 2,
    },
    Row {
        id: LessonId::MajorityQuorum,
        illustration: Illustration::Thumbnail(Shot {
            moves: &[],
            until: |frame| servers_with_purchases(frame, 1) > 2,
            figures: &[(Server(0), 105.0, 52.0, 0.68), (Copies, 105.0, 104.0, 1.0)],
        }),
        premise: |frame| copies(frame) > 0,
    },
    Row {
        id: LessonId::HighWaterMark,
        illustration: Illustration::ThumbnailOfChapter(
            1,
            Shot { moves: &[], until: Frame::has_ended, figures: &[(Log, 25.0, 62.0, 1.25)] },
        ),
        premise: |frame| copies(frame) > 1,
    },
    Row {
        id: LessonId::UpdateQueue,
        illustration: Illustration::Thumbnail(Shot {
            moves: &["crowd"],
            until: |frame| frame.servers[0].queue > 18,
            figures: &[(Picture(0.0, 16.0), 0.0, 10.0, 0.35)],
        }),
        premise: |_| true,
    },
    Row {
        id: LessonId::IdempotentReceiver,
        illustration: Illustration::Thumbnail(Shot {
            moves: &["catch"],
            until: |_| true,
            figures: &[(Cheolsu, 26.0, 10.0, 1.0), (Question, 160.0, 42.0, 1.5)],
        }),
        premise: |frame| copies(frame) == frame.servers.len(),
    },
    Row {
        id: LessonId::Boss,
        illustration: Illustration::Thumbnail(Shot {
            moves: &["crash-a", "crash-b", "wake-e", "go"],
            until: |frame| frame.servers[4].role == Role::Leader,
            figures: &[
                (Server(0), 20.0, 88.0, 0.5),
                (Server(1), 60.0, 74.0, 0.5),
                (Server(2), 100.0, 88.0, 0.5),
                (Server(4), 164.0, 66.0, 0.94),
            ],
        }),
        premise: |frame| copies(frame) >= 3,
    },
    Row {
        id: LessonId::NewMachines,
        illustration: Illustration::Thumbnail(Shot {
            moves: &["join", "join", "join", "scrap"],
            until: Frame::has_ended,
            figures: &[
                (Server(3), 22.0, 62.0, 0.54),
                (Server(4), 61.0, 62.0, 0.54),
                (Server(5), 100.0, 62.0, 0.54),
                (Cheolsu, 126.0, 26.0, 0.78),
            ],
        }),
        premise: |frame| frame.voters() == 6,
    },
    Row {
        id: LessonId::StaleReads,
        illustration: Illustration::Thumbnail(Shot {
            moves: &["cut", "buy", "read"],
            until: |frame| frame.clients[1].last_stock.is_some(),
            figures: &[
                (Server(0), 32.0, 72.0, 0.7),
                (Yeonghui, 62.0, 32.0, 0.68),
                (Server(1), 163.0, 72.0, 0.7),
            ],
        }),
        premise: |_| true,
    },
    // A has stepped down, and Cheolsu finds no leader.
    incident(LessonId::Cloudflare2020, 18_200, is_cut),
    // Each coast has its own leader, and both have sold the same sword.
    incident(LessonId::GitHub2018, 17_000, is_cut),
    // A is the leader, but cannot write Yeonghui's order to disk.
    incident(LessonId::RobustIrc2022, 12_000, |_| true),
    // Two servers have won the same election.
    incident(LessonId::Zeebe5356, 13_000, |_| true),
    // The new leader has no entry for a purchase that A and C still have.
    incident(LessonId::KafkaKip101, 21_000, |_| true),
    // The leader has crashed between two writes.
    incident(LessonId::Etcd35, 4_000, |_| true),
    // B has restarted without the purchase, and asks C for its vote.
    incident(LessonId::NuRaft185, 15_000, |_| true),
    // Only the old leader, which is cut off, has the purchase.
    incident(LessonId::MongoDbW1, 6_000, |frame| is_cut(frame) && copies(frame) > 0),
    // Two leaders, each with a majority of its own configuration.
    incident(LessonId::Raft2015, 19_500, |_| true),
];

const fn incident(id: LessonId, still_ms: i64, premise: fn(&Frame) -> bool) -> Row {
    Row { id, illustration: Illustration::Still(Time::from_ms(still_ms)), premise }
}

fn count(frame: &Frame, role: Role) -> usize {
    frame.servers.iter().filter(|server| server.role == role).count()
}

fn is_cut(frame: &Frame) -> bool {
    frame.links.iter().any(|link| link.cut)
}

fn copies(frame: &Frame) -> usize {
    servers_with_purchases(frame, 1)
}
