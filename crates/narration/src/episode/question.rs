//! The question that each action asks.

use model::command::Command;
use model::frame::{MessageKind, Question};
use model::ids::{ClientId, Endpoint, ServerId};
use model::shop::Item;
use simulation::sim::{Detail, Sim, TraceEvent};

use super::takeaway::newest_request;
use super::{CHEOLSU, orders};

/// `sim` has executed the command. The match has no wildcard, so a new action needs a question.
pub(super) fn of(sim: &Sim, command: &Command, event: &TraceEvent) -> Question {
    if let Some((client, _)) = orders::repeated_by(sim, command) {
        return Question::Retry(client);
    }

    let leader = sim.leader().filter(|id| !sim.server(*id).paused);
    let leader_stays = leader.map_or(Question::Takeover, Question::LeaderStays);
    let newest = newest_request(sim, CHEOLSU);
    match *command {
        Command::Buy { client: CHEOLSU, item: Item::LegendarySword, count: None | Some(1), .. } => {
            match newest.is_some_and(|request| request.number.0 == 1) {
                true => Question::Arrival,
                false => Question::Order,
            }
        }
        Command::Buy { client, .. }
        | Command::Sell { client, .. }
        | Command::Retry { client }
        | Command::RetryAsNew { client } => Question::Request(client),
        Command::LoseAnswer { client } => of_client(sim, client).unwrap_or(Question::Notices(client)),
        Command::View { client, .. } | Command::ViewStock { client, .. } => Question::Read(client),
        Command::Burst { .. } | Command::Users { .. } | Command::WebServers { .. } => Question::Crowd,

        Command::CrashLeader => Question::Takeover,
        Command::Crash { .. }
        | Command::Tear { .. }
        | Command::PauseServer { .. }
        | Command::Restart { .. }
        | Command::ResumeServer { .. }
            if leader.is_none() =>
        {
            Question::Takeover
        }
        Command::Restart { server } | Command::ResumeServer { server } | Command::SpeedUpDisk { server }
            if sim.node(server).is_some() && leader != Some(server) =>
        {
            Question::Return(server)
        }
        Command::Crash { .. }
        | Command::Tear { .. }
        | Command::PauseServer { .. }
        | Command::Restart { .. }
        | Command::Damage { .. } => Question::FollowerCrash,
        Command::TimeOut { server } => Question::Campaign(server),
        Command::TransferLeadership { server } => Question::Transfer(server),
        Command::AddServer | Command::RemoveServer { .. } | Command::ReplaceServer { .. } => {
            Question::Members
        }

        Command::Partition { .. } => Question::Split,
        Command::Cut { from, .. } if is_isolated(sim, from) => Question::Split,
        Command::HealAll | Command::Heal { .. } | Command::Release { .. } => Question::Heal,
        Command::Drop { .. } | Command::Delay { .. } | Command::Duplicate { .. } => {
            let Some(Detail::Intercepted(message)) = event.details.first() else { return leader_stays };
            match (message.kind, [message.from, message.to]) {
                (_, [Endpoint::Client(client), _] | [_, Endpoint::Client(client)]) => {
                    of_client(sim, client).unwrap_or(leader_stays)
                }
                (MessageKind::Append | MessageKind::AppendAnswer | MessageKind::Snapshot, _) => {
                    Question::Replication
                }
                _ => leader_stays,
            }
        }
        Command::AppendEmpty { .. } | Command::DeclareFinal { .. } => Question::Replication,
        Command::Cut { .. }
        | Command::Hold { .. }
        | Command::ResumeServer { .. }
        | Command::SlowDisk { .. }
        | Command::SpeedUpDisk { .. }
        | Command::ClockRate { .. } => leader_stays,
        Command::Rule(_)
        | Command::Network { .. }
        | Command::Pace { .. }
        | Command::Option { .. }
        | Command::Bet { .. }
        | Command::Recap => leader_stays,
    }
}

pub(super) fn is_isolated(sim: &Sim, server: ServerId) -> bool {
    let is_open = |from, to| sim.network().is_open(Endpoint::Server(from), Endpoint::Server(to));
    sim.servers().all(|(other, _)| other == server || !is_open(server, other) && !is_open(other, server))
}

/// The question about whatever a client is waiting for.
fn of_client(sim: &Sim, id: ClientId) -> Option<Question> {
    let client = sim.clients().iter().find(|client| client.id == id)?;
    let read = client.reading.and_then(|read| read.waiting).map(|_| Question::Read(id));
    read.or_else(|| client.requests.last()?.waiting.map(|_| Question::Request(id)))
}
