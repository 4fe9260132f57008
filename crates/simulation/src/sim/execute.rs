//! Validates and executes commands, the external inputs to a simulation: client requests, injected
//! faults, and changes to options and rules. A refused command changes nothing.

use model::command::{Command, DEFAULT_DELAY_MS, Refusal};
use model::frame::DiskSpeed;
use model::ids::{Ask, ClientId, Endpoint, Index, ServerId};
use model::options::MS_MAX;
use model::rules::{Rule, Rules};
use model::shop::{Item, ReadTarget};
use model::time::Span;
use raft::shop::{Goods, Trade};
use raft::{Event, TimerKind};

use super::Sim;
use super::arguments::check_arguments;
use super::client::{Answer, Client};
use super::event_queue::Scheduled;
use super::machines::check_users;
use super::network::MessageId;
use super::options::NEEDS_RESET;
use super::trace::{Cause, Detail, TraceEvent};

impl Sim {
    /// Executes a command at the current time.
    pub fn execute(&mut self, command: &Command) -> Result<TraceEvent, Refusal> {
        check_arguments(command).map_err(|_| Refusal::BadMessage)?;
        let mut details = Vec::new();
        self.dispatch(command, &mut details)?;
        self.drive_membership_changes(&mut details);
        Ok(self.record(Cause::Command(command.clone()), details))
    }

    fn dispatch(&mut self, command: &Command, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        match command {
            Command::Crash { server } => self.crash(*server, details),
            Command::Restart { server } => self.restart(*server, details),
            Command::CrashLeader => {
                self.leader().ok_or(Refusal::NoLeader).and_then(|leader| self.crash(leader, details))
            }
            Command::PauseServer { server } => self.pause(*server),
            Command::ResumeServer { server } => self.resume(*server),
            Command::TimeOut { server } => self.expire_election_timer(*server),
            Command::Cut { from, to, both } => self.set_cut(*from, *to, *both, true),
            Command::Heal { from, to, both } => self.set_cut(*from, *to, *both, false),
            Command::Hold { from, to } => self.set_hold(*from, *to, true),
            Command::Release { from, to } => self.set_hold(*from, *to, false),
            Command::Partition { groups, customers } => self.partition(groups, *customers),
            Command::HealAll => {
                self.network.heal_all(self.now, &mut self.event_queue);
                Ok(())
            }
            Command::Drop { message } => {
                self.intercept(*message, details)?;
                self.network.take(MessageId(*message), &mut self.event_queue);
                Ok(())
            }
            Command::Duplicate { message } => {
                self.intercept(*message, details)?;
                self.network.duplicate(self.now, MessageId(*message), &mut self.event_queue);
                Ok(())
            }
            Command::Delay { message, ms } => {
                self.intercept(*message, details)?;
                let by = Span::from_ms(u64::from(ms.unwrap_or(DEFAULT_DELAY_MS).min(MS_MAX)));
                self.network.delay(self.now, MessageId(*message), by, &mut self.event_queue);
                Ok(())
            }
            Command::LoseAnswer { client } => {
                self.client_mut(*client).ok_or(Refusal::NoSuchServer)?.loses_next_answer = true;
                Ok(())
            }
            Command::Buy { client, item, count, server } => {
                self.request(*client, Trade::Buy(goods(*item, *count)), *server, details)
            }
            Command::Sell { client, item, count, server } => {
                self.request(*client, Trade::Sell(goods(*item, *count)), *server, details)
            }
            Command::View { client, server } => self.view(*client, ReadTarget::Account, *server, details),
            Command::ViewStock { .. } if self.machines.is_some() => Err(Refusal::NotInThisLesson),
            Command::ViewStock { client, server } => self.view(*client, ReadTarget::Stock, *server, details),
            Command::ClockRate { server, percent } => self.set_clock_rate(*server, *percent),
            Command::Tear { server, index } => self.tear(*server, index.map(Index), details),
            Command::Damage { server, index } => self.damage(*server, index.map(Index)),
            Command::Option { name, value } => self.set_option(name, *value, details),
            Command::WebServers { count } => self.set_web_servers(*count, details),
            Command::Users { count } => self.set_users(*count, details),
            Command::Burst { count } => self.burst(*count, details),
            Command::DeclareFinal { server, index } => {
                self.check_up(*server)?;
                self.deliver_event(*server, Event::DeclareFinal(Index(*index)), details);
                Ok(())
            }
            Command::AppendEmpty { server } => {
                self.check_up(*server)?;
                if self.server(*server).paused || self.leaders().all(|(leader, _)| leader != *server) {
                    return Err(Refusal::NotALeader);
                }
                self.deliver_event(*server, Event::AppendEmpty, details);
                Ok(())
            }
            Command::Recap => self.newest_winner().map(drop).ok_or(Refusal::NoWinner),
            Command::Bet { server } => self.check_server(*server),
            Command::SlowDisk { server, ms: None } => self.set_disk_speed(*server, DiskSpeed::Hangs),
            Command::SlowDisk { server, ms: Some(ms) } => {
                self.set_disk_speed(*server, DiskSpeed::Slow(Span::from_ms(u64::from(*ms))))
            }
            Command::AddServer => self.add_server(details),
            Command::RemoveServer { server } => self.remove_server(*server, details),
            Command::ReplaceServer { server } => self.replace_server(*server, details),
            Command::TransferLeadership { server } => self.transfer_leadership(*server, details),
            Command::SpeedUpDisk { server } => self.set_disk_speed(*server, DiskSpeed::Usual),
            Command::Retry { client } => self.retry(*client, details),
            Command::RetryAsNew { client } => self.retry_as_new(*client, details),
            Command::Rule(rule) => self.set_rule(*rule),
            Command::Network { loss_percent, latency_ms, jitter_ms, reorder } => {
                self.set_network(*loss_percent, [*latency_ms, *jitter_ms], *reorder);
                Ok(())
            }
            Command::Pace { heartbeat_ms, election_ms, sync_ms } => {
                self.set_pace([*heartbeat_ms, *election_ms, *sync_ms]);
                Ok(())
            }
        }
    }

    /// Records that the user dropped, duplicated or delayed a message. Fails if it is no longer in
    /// flight.
    fn intercept(&self, message: u64, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        let flight = self.network.flight(MessageId(message)).ok_or(Refusal::NoSuchMessage)?;
        details.push(Detail::Intercepted(flight.info()));
        Ok(())
    }

    pub(super) fn check_server(&self, server: ServerId) -> Result<(), Refusal> {
        let found = self.servers.get(usize::from(server.index()));
        if found.is_some_and(|found| !found.has_left) { Ok(()) } else { Err(Refusal::NoSuchServer) }
    }

    fn check_up(&self, server: ServerId) -> Result<(), Refusal> {
        self.check_server(server)?;
        if self.server(server).node.is_some() { Ok(()) } else { Err(Refusal::AlreadyDown) }
    }

    /// Refuses a server that clients cannot reach: one that does not exist, or the database.
    fn check_target(&self, server: Option<ServerId>) -> Result<(), Refusal> {
        match server {
            None => Ok(()),
            Some(ServerId::DATABASE) => Err(Refusal::NoSuchServer),
            Some(server) if server.is_in_a_cluster() => self.check_server(server),
            Some(server) => self.check_machine(server),
        }
    }

    fn crash(&mut self, server: ServerId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        if !server.is_in_a_cluster() {
            self.check_machine(server)?;
            return self.crash_machine(server, details);
        }
        self.check_up(server)?;
        self.stop_server(server);
        details.push(Detail::Crashed { server });
        Ok(())
    }

    fn restart(&mut self, server: ServerId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        if !server.is_in_a_cluster() {
            self.check_machine(server)?;
            return self.restart_machine(server, details);
        }
        // Skip `check_server` here, because a server that has left the cluster may be switched on again.
        let found = self.servers.get(usize::from(server.index())).ok_or(Refusal::NoSuchServer)?;
        if found.node.is_some() {
            return Err(Refusal::NotDown);
        }
        self.server_mut(server).has_left = false;
        self.start_server(server, details);
        Ok(())
    }

    /// Crashes a server in the middle of a write, so that the last record on its disk is torn.
    fn tear(&mut self, id: ServerId, index: Option<Index>, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        self.check_up(id)?;
        self.kill_process(id);
        let torn = self.server_mut(id).disk.crash_torn(index);
        details.push(Detail::Crashed { server: id });
        details.extend(torn.map(|index| Detail::Torn { server: id, index }));
        Ok(())
    }

    fn damage(&mut self, id: ServerId, index: Option<Index>) -> Result<(), Refusal> {
        self.check_server(id)?;
        let found = self.server_mut(id).disk.damage(index);
        if found { Ok(()) } else { Err(Refusal::BadMessage) }
    }

    fn set_disk_speed(&mut self, id: ServerId, speed: DiskSpeed) -> Result<(), Refusal> {
        self.check_server(id)?;
        self.server_mut(id).disk.speed = speed;
        self.restart_sync(id);
        Ok(())
    }

    fn set_option(&mut self, name: &str, value: u32, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        if NEEDS_RESET.contains(&name) {
            return Err(Refusal::NeedsReset);
        }
        self.options.set(name, value)?;
        match name {
            "queue-limit" => {
                self.with_machines(details, |machines, context| machines.queue_limit_changed(context));
            }
            "sync-ms" => self.restart_syncs(),
            _ => {}
        }
        self.configure_servers();
        self.shorten_timers();
        Ok(())
    }

    fn view(
        &mut self,
        id: ClientId,
        target: ReadTarget,
        server: Option<ServerId>,
        details: &mut Vec<Detail>,
    ) -> Result<(), Refusal> {
        self.check_target(server)?;
        let client = self.client_mut(id).ok_or(Refusal::NoSuchServer)?;
        let before = client.reading;
        let earlier = before
            .and_then(|before| self.stop_waiting(id, Ask::Read(before.number)).filter(|_| before.latest));
        // A read of an account that names a cluster server asks for that server's local copy, however
        // stale. Web servers have no local copy and always get the latest value from the database.
        let latest = server.is_none() || target == ReadTarget::Stock || self.machines.is_some();
        let client = self.client_mut(id).ok_or(Refusal::NoSuchServer)?;
        let number = client.new_read(latest, target);
        match server {
            Some(server) => self.ask(id, Ask::Read(number), server, true, details),
            None => self.ask_again(id, Ask::Read(number), earlier, details),
        }
        Ok(())
    }

    fn pause(&mut self, server: ServerId) -> Result<(), Refusal> {
        self.check_up(server)?;
        if self.server(server).paused {
            return Err(Refusal::AlreadyDown);
        }
        self.server_mut(server).paused = true;
        Ok(())
    }

    fn resume(&mut self, server: ServerId) -> Result<(), Refusal> {
        self.check_server(server)?;
        if !self.server(server).paused {
            return Err(Refusal::NotDown);
        }
        self.server_mut(server).paused = false;
        for _ in 0..self.server(server).backlog.len() {
            self.event_queue.add(self.now, Scheduled::CatchUp(server));
        }
        Ok(())
    }

    fn expire_election_timer(&mut self, server: ServerId) -> Result<(), Refusal> {
        self.check_up(server)?;
        self.shorten_timer(server, TimerKind::Election, Span::ZERO);
        Ok(())
    }

    fn check_pair(&self, from: ServerId, to: ServerId) -> Result<(), Refusal> {
        self.check_server(from)?;
        self.check_server(to)
    }

    fn set_cut(&mut self, from: ServerId, to: ServerId, both: bool, cut: bool) -> Result<(), Refusal> {
        self.check_pair(from, to)?;
        self.network.set_cut(Endpoint::Server(from), Endpoint::Server(to), cut);
        if both {
            self.network.set_cut(Endpoint::Server(to), Endpoint::Server(from), cut);
        }
        Ok(())
    }

    fn set_hold(&mut self, from: ServerId, to: ServerId, hold: bool) -> Result<(), Refusal> {
        self.check_pair(from, to)?;
        let (from, to) = (Endpoint::Server(from), Endpoint::Server(to));
        if hold {
            self.network.hold(from, to);
        } else {
            self.network.release(self.now, from, to, &mut self.event_queue);
        }
        Ok(())
    }

    /// Cuts every link between servers in different groups and heals all others. A server that is in no
    /// group is isolated. If `customers` is set, customers can reach only that server's group.
    fn partition(&mut self, groups: &[Vec<ServerId>], customers: Option<ServerId>) -> Result<(), Refusal> {
        groups.iter().flatten().copied().chain(customers).try_for_each(|server| self.check_server(server))?;
        let together = |one: ServerId, other: ServerId| {
            one == other || groups.iter().any(|group| group.contains(&one) && group.contains(&other))
        };
        let servers = self.server_ids();
        for from in servers.iter().copied() {
            for to in servers.iter().copied().filter(|to| *to != from) {
                self.network.set_cut(Endpoint::Server(from), Endpoint::Server(to), !together(from, to));
            }
            let reachable = customers.is_none_or(|side| together(side, from));
            for customer in 1..=self.options.customers {
                let client = Endpoint::Client(ClientId::of_customer(customer));
                self.network.set_cut(client, Endpoint::Server(from), !reachable);
                self.network.set_cut(Endpoint::Server(from), client, !reachable);
            }
        }
        Ok(())
    }

    fn request(
        &mut self,
        id: ClientId,
        trade: Trade,
        server: Option<ServerId>,
        details: &mut Vec<Detail>,
    ) -> Result<(), Refusal> {
        self.check_target(server)?;
        let client = self.client_mut(id).ok_or(Refusal::NoSuchServer)?;
        let number = client.new_request(trade);
        let believed = client.presumed_leader;
        let server = server.unwrap_or_else(|| self.server_to_ask(believed));
        self.ask(id, Ask::Request(number), server, true, details);
        Ok(())
    }

    fn retry(&mut self, id: ClientId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        let client = self.client_mut(id).ok_or(Refusal::NoSuchServer)?;
        let ask = Ask::Request(client.requests.last().ok_or(Refusal::NothingToRetry)?.number);
        let earlier = self.stop_waiting(id, ask);
        self.ask_again(id, ask, earlier, details);
        Ok(())
    }

    /// Makes `count` users send a request at the same time. In a cluster, these are the named customers.
    fn burst(&mut self, count: u32, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        check_users(count)?;
        if self.machines.is_none() {
            return self.customers_buy(count, details);
        }
        self.with_machines(details, |machines, context| machines.burst(count, context));
        Ok(())
    }

    /// Makes up to `count` customers buy a sword at the same time. Customers with no requests yet send a
    /// new one. Those whose last request was refused as "busy" or got no reply retry it. All others are
    /// skipped, because they are still waiting or already have an outcome.
    fn customers_buy(&mut self, count: u32, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        let sword = Trade::Buy(Goods { item: Item::LegendarySword, count: 1 });
        let buyer = |client: &Client| match client.requests.last() {
            None => Some((client.id, client.presumed_leader, None)),
            Some(last)
                if last.waiting.is_none() && matches!(last.answer, Some(Answer::Busy | Answer::Unknown)) =>
            {
                Some((client.id, client.presumed_leader, Some(last.number)))
            }
            Some(_) => None,
        };
        let buyers: Vec<_> = self.clients.iter().filter_map(buyer).take(count as usize).collect();
        if buyers.is_empty() {
            return Err(Refusal::EverybodyAsked);
        }
        for (id, server, number) in buyers {
            let Some(client) = self.client_mut(id) else { continue };
            let retries = number.is_some();
            let number = number.unwrap_or_else(|| client.new_request(sword));
            self.ask(id, Ask::Request(number), server, !retries, details);
        }
        Ok(())
    }

    fn retry_as_new(&mut self, id: ClientId, details: &mut Vec<Detail>) -> Result<(), Refusal> {
        let client = self.client_mut(id).ok_or(Refusal::NoSuchServer)?;
        let trade = client.requests.last().ok_or(Refusal::NothingToRetry)?.trade;
        self.request(id, trade, None, details)
    }

    fn set_rule(&mut self, rule: Rule) -> Result<(), Refusal> {
        if rule.needs_reset() {
            return Err(Refusal::NeedsReset);
        }
        self.rules.set(rule);
        self.configure_servers();
        Ok(())
    }

    fn set_network(&mut self, loss_percent: Option<u8>, times: [Option<u32>; 2], reorder: Option<bool>) {
        let options = &mut self.options;
        options.loss_percent = loss_percent.unwrap_or(options.loss_percent);
        options.reorder = reorder.unwrap_or(options.reorder);
        let [latency, jitter] = times.map(|ms| ms.map(|ms| Span::from_ms(u64::from(ms))));
        options.latency = latency.unwrap_or(options.latency);
        options.jitter = jitter.unwrap_or(options.jitter);
    }

    fn set_pace(&mut self, [heartbeat, election, sync]: [Option<u32>; 3]) {
        let span = |ms: u32| Span::from_ms(u64::from(ms));
        let options = &mut self.options;
        options.heartbeat = heartbeat.map_or(options.heartbeat, span);
        options.election = election.map_or(options.election, span);
        if let Some(ms) = sync {
            options.sync = span(ms);
            self.restart_syncs();
        }
        self.configure_servers();
        self.shorten_timers();
    }

    /// Restarts all running syncs after the sync time has changed.
    fn restart_syncs(&mut self) {
        self.server_ids().into_iter().for_each(|id| self.restart_sync(id));
    }

    /// Shortens running timers to fit the current timing options. Otherwise a server would first have to
    /// wait out a timeout of the old length.
    fn shorten_timers(&mut self) {
        for id in self.server_ids() {
            let running: Vec<TimerKind> = self.server(id).timers.keys().copied().collect();
            for kind in running {
                let longest = match kind {
                    TimerKind::Election => self.options.election.doubled(),
                    TimerKind::LeaderSilent
                    | TimerKind::CheckQuorum
                    | TimerKind::FollowerSilent(_)
                    | TimerKind::Transfer => self.options.election,
                    TimerKind::UpdateQueue => self.options.queue_time,
                    TimerKind::Heartbeat | TimerKind::Resend(_) => self.options.heartbeat,
                };
                self.shorten_timer(id, kind, longest);
            }
        }
    }

    /// Replaces all rules in the middle of a run. This is not available as a command, because some rules
    /// must stay fixed from the start.
    pub fn replace_rules(&mut self, rules: Rules) {
        self.rules = rules;
        self.configure_servers();
    }

    /// Applies the current rules and options to every running server.
    fn configure_servers(&mut self) {
        for (id, server) in ServerId::all(self.servers.len() as u8).zip(&mut self.servers) {
            if let Some(node) = &mut server.node {
                node.configure(self.options.config(id, self.rules));
            }
        }
    }
}

fn goods(item: Item, count: Option<u32>) -> Goods {
    Goods { item, count: count.unwrap_or(1) }
}
