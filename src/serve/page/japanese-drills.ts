/** The texts about drills, in English and Japanese. */
export const drillWords = {
  "Acknowledged writes": "確認応答のあった書き込み",
  "slowest request, with its retries": "最も遅いリクエスト(再試行を含む)",
  Promised: "期待",
  Seen: "観測",
  kept: "達成",
  broken: "違反",
  "not shown": "未確認",
  "Election timeout": "選出タイムアウト",
  off: "無効",
  Heartbeat: "ハートビート",
  "Pre-vote": "Pre-vote(事前投票)",
} as const;
