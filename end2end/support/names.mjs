// The names by which screen readers and tests find things.
export const NAMES = {
  en: {
    stage: 'Cluster', events: 'Events', time: 'Time', share: 'Share',
    crashLeader: 'Crash leader', retry: 'Retry request', buy: /^Buy/,
    play: 'Play', pause: 'Pause',
    server: /^Server [A-I], /, leader: /^Server [A-I], leader/, down: /^Server [A-I], down/,
    /** A line of the event list: the client learns the result of its second request. */
    bought: /Cheolsu.* 2: bought/,
  },
  ko: {
    stage: '클러스터', events: '이벤트', time: '시간', share: '공유',
    crashLeader: '리더 죽이기', retry: '다시 요청', buy: /구매$/,
    play: '재생', pause: '일시 정지',
    server: /^서버 [A-I], /, leader: /^서버 [A-I], 리더/, down: /^서버 [A-I], 다운/,
    bought: /철수.* 2번.*: 구매 완료/,
  },
};
