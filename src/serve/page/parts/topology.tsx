/** The members on a ring, each with a line to the leader that it follows. Members without a vote are dashed. */
import type { ClusterState, MemberState } from "../../web/protocol.ts";
import { t } from "../words.ts";
import { healthOf, roleOf, signs, toneOf } from "./status.tsx";

const roleText = (member: MemberState): string => {
  const role = t(roleOf(member));
  return member.voter === undefined ? role : `${role} · ${t(member.voter ? "1 vote" : "no vote")}`;
};

/** The cross is only for a member that does not respond. */
function signOf(member: MemberState): string {
  const tone = toneOf(healthOf(member));
  if (tone === "good" && member.role === "leader") return "★";
  return signs[tone === "bad" && member.role !== "silent" ? "warn" : tone];
}

export function Topology({ cluster: { members } }: { cluster: ClusterState }) {
  const radius = Math.max(70, members.length * 22);
  const nodes = members.map((member, index) => {
    const angle = (2 * Math.PI * index) / members.length;
    const dash = member.voter === false ? "4 4" : "none";
    return { member, dash, x: 1.7 * radius * Math.sin(angle), y: -radius * Math.cos(angle) };
  });
  const [left, top] = [-1.7 * radius - 85, -radius - 62];
  const bottom = Math.max(0, ...nodes.map(({ y }) => y)) + 62;
  const label = members.map((member) => `${member.name}: ${roleText(member)}, ${t(healthOf(member))}`).join("; ");
  return (
    <svg class="topology" viewBox={`${left} ${top} ${-2 * left} ${bottom - top}`} role="img" aria-label={label}>
      {nodes.map(({ member, dash, x, y }) => {
        const leader = nodes.find((other) => other.member.name === member.follows);
        return leader && <line x1={x} y1={y} x2={leader.x} y2={leader.y} stroke-dasharray={dash} />;
      })}
      {nodes.map(({ member, dash, x, y }) => {
        const tone = toneOf(healthOf(member));
        const textY = y < 0 ? -46 : 40;
        return (
          <g transform={`translate(${x} ${y})`}>
            <g class={tone}>
              {member.role === "leader" && <circle r={23} />}
              <circle r={18} stroke-dasharray={dash} />
              <text y={6} font-size={17}>
                {signOf(member)}
              </text>
            </g>
            <text y={textY} font-weight={600}>
              {member.name}
            </text>
            <text y={textY + 16} class="dim">
              {roleText(member)}
            </text>
          </g>
        );
      })}
    </svg>
  );
}
