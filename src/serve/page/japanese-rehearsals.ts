/** The texts about rehearsals, in English and Japanese. */
export const rehearsalWords = {
  Rehearsals: "リハーサル",
  "Rehearse a restore": "リストアのリハーサル",
  rehearsal: "リハーサル",
  "rehearsal-failed": "リハーサルで問題を検出",
  "No rehearsal of a restore is recorded.": "リストアのリハーサルの記録はありません。",
  Restore: "リストア",
  Recovery: "クォーラムの復旧",
  Rebuild: "メンバーの再構築",
  "would work": "成功の見込み",
  "not fully tried": "一部未確認",
  "would not work": "失敗の見込み",
  "Rehearsed with": "対象",
  "Expected outage": "予想停止時間",
  "Not tried": "未確認の項目",
} as const;
