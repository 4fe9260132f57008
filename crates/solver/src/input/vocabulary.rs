//! The words that have a meaning in a picture, in English and Korean. Each list is separated by spaces.

pub(super) const LEADER: &str = "leader 리더";
pub(super) const DOWN: &str = "down crashed 다운";
pub(super) const TERM: &str = "term 텀";
pub(super) const FILLERS: &str = "term of in for is and 텀";
pub(super) const EMPTY_SLOTS: &str = "- – — _ ∅ empty";

/// These begin a server's name, as in `Node 2`.
pub(super) const SERVER: &str =
    "server node peer replica follower candidate primary backup 서버 노드 팔로워 후보";

/// These label a row of indexes wherever it stands.
pub(super) const INDEX: &str = "index indexes indices idx logindex slot position 인덱스 슬롯 번호 위치";

/// These may also stand in a table's top row.
pub(super) const HEADER: &str = "log entry entries server servers node nodes replica replicas peer peers member members \
    host machine name id no # ... … 로그 엔트리 서버 노드 복제본 레플리카 멤버 이름";

/// These make a line a title. Excel writes `sep=,` above a table.
pub(super) const TITLE: &str = "question problem exercise figure fig table example quiz exam midterm homework part \
    scenario logs sep 문제 그림 예제 퀴즈 과제 중간고사 기말고사";

/// Values that questions give beside the logs. They are neither servers nor titles.
pub(super) const STATE: &str = "term terms currentterm commit committed commitindex lastapplied nextindex matchindex \
    votedfor total sum 텀 임기 커밋 합계";

pub(super) fn is_one_of(word: &str, list: &str) -> bool {
    list.split(' ').any(|known| known.eq_ignore_ascii_case(word))
}

pub(super) fn is_keyword(word: &str) -> bool {
    is_one_of(word, LEADER) || is_one_of(word, DOWN)
}

pub(super) fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

/// A word without its number, such as the `S` of `S1`.
pub(super) fn stem(word: &str) -> &str {
    word.trim_end_matches(|c: char| c.is_numeric() || "._-".contains(c))
}
