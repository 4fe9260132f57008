//! Generates the pseudocode under a lesson's solution.

use maud::{Markup, html};
use model::lesson::LessonId;
use model::words::Words;

/// `None` if the lesson has no procedure.
pub(super) fn figure(lesson: LessonId, words: &Words) -> Option<Markup> {
    let mut comments = (1..).map(|nth| words.text(&format!("{lesson}.sketch.{nth}")));
    Some(html! {
        figure.sketch {
            figcaption { (words.text("lesson.sketch")) }
            @for line in source(lesson)?.trim().lines() {
                @let code = line.trim_matches(['!', '#']).trim_end();
                div {
                    code translate="no" { @if line.starts_with('!') { mark { (code) } } @else { (code) } }
                    @if line.ends_with('#') { span { (comments.next()?) } }
                }
            }
        }
    })
}

/// `!` marks a line that the lesson's failure leaves out, and `#` stands for the next comment in `<lesson>.sketch`.
#[rustfmt::skip]
fn source(lesson: LessonId) -> Option<&'static str> {
    Some(match lesson {
        LessonId::WriteAheadLog => "
on order:
!  log.append(order) #
!  disk.sync() #
  reply(shop.apply(order))

on restart:
  log.drop_torn_entry() #
  shop = new_shop()
  for order in log:
    shop.apply(order) #",
        LessonId::LeaderAndFollowers => "
on order:
!  if not is_leader:
!    return redirect(leader) #
  log.append(order)
  send(followers, order)

on commit(entry): #
  result = shop.apply(entry) #
  if is_leader: reply(result)

on read_balance:
  reply(shop.balance) #",
        LessonId::Heartbeat => "
every second, if is_leader:
  send(followers, heartbeat)

on heartbeat or granted vote:
  timer = random(3 s, 6 s) #

on timeout:
  term += 1; save_vote(me)
  if ask_for_votes() >= 3: lead() #

on vote_request(candidate):
  if its_term < term: return no #
  if its_term > term: join_term() #
!  if voted_for_other: return no #
  if its_log_is_behind: return no
  save_vote(candidate); return yes",
        LessonId::GenerationClock => "
on timeout:
  term += 1 #

on send(message):
  message.term = term

on receive(message):
!  if message.term < term:
!    return refuse(term) #
!  if message.term > term:
!    term = message.term; vote = none
!    become_follower() #
  handle(message)",
        LessonId::MajorityQuorum => "
on order: #
  entry = log.append(order)
  send(followers, entry)

on stored(server, entry): #
  if entry.is_committed: return
  copies[entry].add(server)
!  if count(copies[entry]) < 3:
!    return #
  commit(entry) #
  reply(shop.apply(entry))",
        LessonId::HighWaterMark => "
on stored(server, index): #
  match[server].raise_to(index)
  n = highest_on_majority(match)
  if log[n].term == term:
    commit = max(commit, n)

every second:
  send(followers, commit) #

on receive(leader_commit): #
  n = last_matching_index #
!  n = min(n, leader_commit) #
  apply_up_to(n)",
        LessonId::UpdateQueue => "
on order:
  if queue.is_full: return busy
!  queue.push(order) #

one worker, forever:
  batch = queue.take_batch() #
  log.append(batch)
  send(followers, batch)

on commit(entry): #
  reply(shop.apply(entry)) #",
        LessonId::IdempotentReceiver => "
on buy(item): #
  number += 1
  until reply_arrives:
    send(me, number, item) #

on commit(entry): #
  id = (entry.client, entry.number)
  result = cache[id]
  if result is none:
    result = shop.apply(entry)
!    cache[id] = result #
  if is_leader: reply(result)",
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lessons_3_to_10_mark_a_line_and_fit_a_phone() {
        for lesson in &LessonId::ALL[2..10] {
            let source = source(*lesson).unwrap();
            assert!(source.contains("\n!"), "{lesson}");
            assert!(source.lines().all(|line| line.trim_matches(['!', '#']).len() <= 36), "{lesson}");
        }
    }
}
