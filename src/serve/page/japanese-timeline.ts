/** The texts of the backups' timeline, in English and Japanese. */
export const timelineWords = {
  "What each location can restore": "保存先ごとのリストア可能な時点",
  "Time range": "表示範囲",
  All: "すべて",
  copy: "コピー",
  "Next backup": "次のバックアップ",
  "Backups: {0}": "バックアップ: {0} 件",
  "This location cannot be read.": "この保存先は読み取れません。",
  "Its archive could not be read.": "アーカイブを読み取れませんでした。",
  "restore-tested": "テストリストア済み",
  "not restore-tested": "テストリストア未実施",
  "damaged copy": "破損したコピー",
  pinned: "固定",
  "break in the history": "履歴の断絶",
  "point-in-time restore": "ポイントインタイムリストア",
  "restore, recovery or accepted break": "リストア、復旧、または承認済みの断絶",
  "Time zone: {0}": "タイムゾーン: {0}",
} as const;
